"""Build the prompt that asks a chat model for a paper: instructions, opening lines and facts.

Rules of style and a fixed outline make a model's paper worse, and the check does not need them.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, takewhile

from django.utils import timezone

from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import MONTH_AND_DAY
from daibiao.lib.dates import read_text
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.writing.outlines.composer import table_start
from daibiao.papers.reports.writing.outlines.described import is_described, names_size
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.papers.reports.writing.outlines.year_plan import DIRECTIONS, HIGHLIGHTS
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.papers.reports.writing.sentences.paragraphs import slotted_sentences
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.papers.reports.writing.sheet.past_report import PastReport

FACTS_HEADING = "【依据】"
_HEAD_KINDS = frozenset({"title", "subtitle", "addressee"})
_OPENING_SLOT = "opening.guidance"
_USUAL_CHARS = {"town": 2800, "county": 2500, "event": 500, "deputy": 800}
_CHARS_BY_FORM = {
    "term": 4000,
    "inspection": 900,
    "suggestions": 1500,
    "half-year": 2000,
    "other": 1500,
}
_LENGTH_FACTORS = {
    ParagraphLength.SHORT: 0.7,
    ParagraphLength.USUAL: 1.0,
    ParagraphLength.LONG: 1.3,
    ParagraphLength.FULL: 1.6,
}
_INSTRUCTION = (
    "请根据下面的材料，为{place}写一份{line}。"
    "今天是{today}，“今年”“去年”要按文稿使用的那一天来写；信息稿里的“今年”是它写成的那一年。"
    "要像一篇成熟的、能直接使用的{name}，不要像念台账：一件事从头到尾讲一次，数字只拣要紧的。"
    "事实和数字只用材料里的，不必用完，不要编造；"
    "没办成的不要写成办成，材料注了“截至”的才写截至；政府做的不要写成人大做的。"
    "陈述事实的句子，在句号后标出材料的编号，如［12,31］。只输出文稿，不用 Markdown。"
)
_TOLD_HEADING = "【补充的情况和要求，照此写，不标编号】"
_READ_AT_A_SESSION = frozenset({"presidium", "term"})
_READ_ON = lazy_re(rf"(20\d\d年{MONTH_AND_DAY})[^。；\d]{{0,30}}?(?:宣读|[作上]报告)")
_SESSION_DAY = "<{stated value speech.day}|{coming_session:date}>"


@dataclass(frozen=True)
class NumberedFact:
    number: int
    section: str
    fact: Fact


@dataclass(frozen=True)
class WritingBrief:
    """What a chat model is asked to write. `draft` is the offline draft, for the first lines.

    `line` is the clerk's replacement for the standard one-line description, and `told` any further
    instructions. `past` is an earlier report that the clerk chose to include.
    """

    form: PaperOutline
    draft: Draft
    length: ParagraphLength = ParagraphLength.USUAL
    line: str = ""
    told: str = ""
    past: PastReport | None = None


def request_text(
    commission: WritingBrief, facts: Sequence[NumberedFact], outgoing: OutgoingFilter
) -> str:
    """Return the full redacted prompt that asks a chat model to write the paper."""
    form, book = commission.form, outgoing.book
    scope, length = book.facts.scope, commission.length
    if is_described(form):  # typed words are not reworded for the kind of office
        typed = outgoing.clear(form.about).rstrip("。")
        size = "" if names_size(typed) else f"，{_size(form, length, facts)}字左右"
        line = f"{form.name}：{typed}{size}。第一行是标题"
    elif commission.line:
        line = outgoing.clear(commission.line).rstrip("。")
    else:
        line = usual_line(form, length, facts, book)
    task = scope.wording(_INSTRUCTION).format(
        place=scope.place.name,
        name=scope.wording(form.name),
        line=line,
        today=format_day(timezone.localdate()),
    )
    parts = {
        "【开头几行】": [
            *_first_lines(commission, outgoing),
            *_customary_opening(commission, book),
        ],
        _TOLD_HEADING: [*map(outgoing.clear, (commission.told or form.requirement).splitlines())],
        "【本单位的要求】": [*_wishes(form, book)],
        FACTS_HEADING: [*fact_lines(facts)],
    }
    if commission.past:
        parts[commission.past.heading] = commission.past.cleared(outgoing)
    texts = ("\n".join([heading, *lines]) for heading, lines in parts.items() if lines)
    return "\n\n".join([task, *texts]) + "\n"


def usual_line(
    form: PaperOutline,
    length: ParagraphLength,
    facts: Sequence[NumberedFact],
    book: FactBook,
    more: int = 0,
) -> str:
    """Return the standard one-line description of a paper: name, length, audience and parts.

    `more` is the length of material that is about to be added to the facts.
    """
    size = _size(form, length, facts, more)
    wording = book.facts.scope.wording
    clauses = [wording(f"{form.name}，{size}字左右，{form.brief}")]
    if form.slug in _READ_AT_A_SESSION:
        day = book.words(_SESSION_DAY)
        clauses += [book.speaker and f"报告人是{book.speaker}", day and f"{day}宣读"]
    return "，".join(filter(None, clauses))


def day_of_speech(form: PaperOutline, line: str) -> str:
    """Return the date on which a paper's description says it is read at a session, or ""."""
    match = _READ_ON.search(line) if form.slug in _READ_AT_A_SESSION else None
    days = read_text(match[1]).days if match else []
    return match[1] if match and days else ""


def _size(
    form: PaperOutline, length: ParagraphLength, facts: Sequence[NumberedFact], more: int = 0
) -> int:
    """Return the number of characters to ask for, reduced if the facts are few.

    A chat model that is asked for more than the facts support invents the rest.
    """
    usual = _CHARS_BY_FORM.get(form.slug, _USUAL_CHARS[form.scope])
    wanted = usual * _LENGTH_FACTORS[length]
    given = more + sum(len(numbered.fact.text) for numbered in facts)
    return int(round(min(wanted, max(wanted / 2, given * 2)), -2))


def _first_lines(commission: WritingBrief, outgoing: OutgoingFilter) -> list[str]:
    """Return the title, occasion and greeting for the prompt; [] if the model writes them."""
    paragraphs = commission.draft.paragraphs[: table_start(commission.draft)]
    head = [outgoing.clear_pieces(p.pieces) for p in paragraphs if p.kind in _HEAD_KINDS]
    if not head or commission.form.slug == "bulletin" or is_described(commission.form):
        return []
    return [*head, *_mandate(paragraphs)]


def _customary_opening(commission: WritingBrief, book: FactBook) -> Iterator[str]:
    """Yield the offline draft's stock opening sentence as a hint for the prompt.

    A chat model that keeps to the facts would omit the guiding ideas and the county's guidance.
    """
    for paragraph in commission.draft.paragraphs:
        for slot, pieces in slotted_sentences(paragraph):
            if slot == _OPENING_SLOT and not book.exposes(plain_text(pieces)):
                yield f"第一段可以参照：{plain_text(pieces)}"


def _wishes(form: PaperOutline, book: FactBook) -> Iterator[str]:
    """Yield prompt lines for the highlights and next year's tasks that the clerk chose by hand."""
    keys = f"{book.facts.answer(HIGHLIGHTS)} {book.facts.answer(DIRECTIONS)}".split()
    chosen = [subjects()[key] for key in keys if key in subjects()]
    highlights = [book.words(subject.highlight.heading) for subject in chosen if subject.highlight]
    if any(highlights) and any(line.highlights for line in form.lines):
        yield "今年的亮点，要写得详细些：" + "；".join(filter(None, highlights))
    directions = [book.words(subject.direction) for subject in chosen if subject.direction]
    if any(directions) and any(line.directions for line in form.lines):
        yield "今后的任务：" + "；".join(filter(None, directions))


def _mandate(paragraphs: Sequence[Paragraph]) -> list[str]:
    """Return the fixed sentences before the first heading, such as "please review" (请予审议)."""
    above = takewhile(lambda paragraph: not paragraph.level, paragraphs)
    return [p.text for p in above if p.kind == BODY and p.recipe is None and p.text.endswith("。")]


def fact_lines(facts: Sequence[NumberedFact]) -> Iterator[str]:
    for section, numbered in groupby(facts, key=lambda one: one.section):
        yield f"{section}："
        yield from (f"［{one.number}］{one.fact.text}" for one in numbered)
