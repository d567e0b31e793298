"""Warnings to accept before signing a report: missing rows, odd totals, names, open comments."""

import operator
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass

from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of, require_figure
from daibiao.lib.date_text import format_month_day
from daibiao.lib.excerpts import excerpt
from daibiao.office.importing.models.unwritten import OPEN, LeftBook
from daibiao.papers.reports.assistant.linking.remarks import UNPLACED
from daibiao.papers.reports.assistant.revisions.outline import after_gaps, sections_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.findings import OUT_OF_DATE
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.editing.from_records.news_piece import has_unanswered_masks
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts, detail_of, valid_citation
from daibiao.papers.reports.models import ApprovalStep, Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.signing.approval import describe_approval
from daibiao.papers.reports.stories.hints import HintKind
from daibiao.papers.reports.totals.count_assessment import stated_totals
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.form import parts_in
from daibiao.records.catalogue import REGISTERS
from daibiao.text.prose.segmentation import SENTENCE

MAX_ITEM_CHARS = 20
UNANSWERED_MASKS = "原文里有程序遮去的词句，还没有确认；请回到正文，按“核对姓名”"
MIN_COMPARED = 4  # smaller counts are equal by chance
# The first figure is implausible if it stands so to the second.
_IMPLAUSIBLE = (
    ("reception.visitors", operator.eq, "reception.days", "正好等于"),
    ("reception.visitors", operator.lt, "reception.items", "少于"),
    ("reception.visitors", operator.lt, "opinions.at_reception", "少于"),
    ("training.attendances", operator.le, "training.sessions", "不多于"),
)


@dataclass(frozen=True)
class SigningCaveat:
    """A warning that the signer must accept, with the `sentences` that it affects.

    `confidential` are the people named in it who asked for secrecy. That is for the clerk alone, so
    it is no part of the message, which the edition keeps.
    """

    message: str
    sentences: tuple[str, ...] = ()
    is_about_import: bool = False
    confidential: tuple[str, ...] = ()

    @property
    def identity(self) -> str:
        """A digest of the message, so that an acceptance lapses when the message changes."""
        return identity_of(self.message)


def caveats_of(report: Report, review: PaperReview) -> list[SigningCaveat]:
    scope = ReportScope.of_report(report)
    comments = (
        SigningCaveat(
            f"第{remark.paragraph + 1}段“{remark.finding.quote}”的批注：{remark.finding.message}"
        )
        for remark in review.comments
    )
    facts = ReportFacts(scope)
    residents = residents_of(review.draft, facts)
    return [
        *([residents] if residents else []),
        *_borrowed_words(review),
        *_missing_parts(report, review),
        *_unwritten_rows(review.draft, scope),
        *_implausible_figures(review.draft, facts),
        *_partial_sums(review.draft, facts),
        *_totals_of_another_period(facts),
        *_overtaken_totals(review.draft, facts),
        *_possible_names(review, facts),
        *([SigningCaveat(UNANSWERED_MASKS)] if has_unanswered_masks(report) else []),
        *_moved_follow_ups(review, facts),
        *_open_approval(report),
        *comments,
        *_unplaced_remarks(report),
    ]


def missing_parts(report: Report, draft: Draft) -> str:
    """Return a message on sections that the outline needs or the numbering skips, or ""."""
    parts = parts_in(report.form, BY_SLUG, draft.text)
    missing = ["".join(f"“{part.name}”" for part, is_there in parts if not is_there)]
    missing += (f"“{section.heading}”前面的部分" for section in after_gaps(sections_of(draft)))
    listed = "、".join(filter(None, missing))
    return f"正文里没有找到{listed}" if listed else ""


def _borrowed_words(review: PaperReview) -> Iterator[SigningCaveat]:
    """Yield a caveat for each outdated campaign or date, and one for all unrecorded words."""
    findings = [remark.finding for remark in review.borrowed]
    text, lacking = (
        review.draft.text,
        [found.quote for found in findings if found.code != OUT_OF_DATE],
    )
    for finding in findings:
        if finding.code == OUT_OF_DATE:
            yield SigningCaveat(
                f"正文写到“{finding.quote}”：{finding.message}",
                _sentences_naming(text, [finding.quote]),
            )
    if lacking:
        listed = "".join(f"“{words}”" for words in lacking)
        yield SigningCaveat(
            f"台账里没有{listed}，可能是别处或往年的事", _sentences_naming(text, lacking)
        )


def _missing_parts(report: Report, review: PaperReview) -> Iterator[SigningCaveat]:
    """Yield a caveat on missing sections if a model wrote text, as it may have been cut off.

    A person leaves a section out on purpose.
    """
    is_by_model = any(sentence.model for sentence in review.checked)
    if is_by_model and (missing := missing_parts(report, review.draft)):
        yield SigningCaveat(f"{missing}，大模型的答复可能不全")


def _open_approval(report: Report) -> Iterator[SigningCaveat]:
    """Yield a caveat if a review begun since the last edition has not approved this version."""
    is_agreed = report.approval == ApprovalStep.AGREED and report.approval_version == report.version
    signed_since = report.editions.filter(version__gte=report.approval_version)
    if report.approval and not is_agreed and not signed_since.exists():
        yield SigningCaveat(f"这一稿还没有经审阅同意：{describe_approval(report)}")


def _unplaced_remarks(report: Report) -> Iterator[SigningCaveat]:
    """Yield a caveat for each remark of a reviewing model that names no sentence."""
    for remarks in report.second_readings.values_list("remarks", flat=True):
        if UNPLACED in remarks:
            yield SigningCaveat(f"复核的答复还要留意：{remarks[UNPLACED]}")


def residents_of(draft: Draft, facts: ReportFacts) -> SigningCaveat | None:
    """Return a caveat that lists the residents named in the text; None if it names none."""
    names = facts.residents.named_in(draft.text)
    if not names:
        return None
    return SigningCaveat(
        f"正文写到了群众：{'、'.join(names)}。公开时姓名只留第一个字，病情和事由照登，熟人仍可能认出",
        _sentences_naming(draft.text, names),
        confidential=tuple(name for name in names if name in facts.residents.confidential),
    )


def _sentences_naming(text: str, names: Collection[str]) -> tuple[str, ...]:
    return tuple(m[0] for m in SENTENCE.finditer(text) if any(name in m[0] for name in names))


def _partial_sums(draft: Draft, facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat for each reason that a county's totals are incomplete, with its sentences."""
    chips = draft.chips if facts.scope.town is None else ()
    codes = [*dict.fromkeys(placed.chip.code for placed in chips if figure_of(placed.chip.code))]
    facts.count_figures(codes)
    by_note: dict[str, set[str]] = {}
    for total in map(facts.assessed, codes):
        if total.basis is Basis.AT_LEAST:
            by_note.setdefault(total.note, set()).add(total.figure.code)
    for note, partial in by_note.items():
        yield SigningCaveat(f"有的合计不全：{note}", _sentences(draft, partial.__contains__))


def _unwritten_rows(draft: Draft, scope: ReportScope) -> Iterator[SigningCaveat]:
    """Yield caveats on imported rows and sheets that are not in the registers yet.

    A paper on one event or deputy gets them only for the registers that it quotes.
    """
    workbooks = LeftBook.objects.filter(
        batch__township__in=scope.towns, batch__year__range=scope.period.book_years, **OPEN
    )
    names = {register.slug: register.name for register in REGISTERS}
    left = Counter(slug if slug in names else "" for w in workbooks for _, slug, *_ in w.lines)
    for slug, rows in left.items():
        sentences = _sentences(draft, lambda code: _register_of(code) == slug)  # noqa: B023
        if sentences or not scope.register_slug:
            message = f"导入的{names.get(slug, '台账')}还有{rows}行没有写入，数字可能少了"
            yield SigningCaveat(message, sentences, is_about_import=True)
    if not scope.register_slug and (sheets := sum(len(w.sheets) for w in workbooks)):
        yield SigningCaveat(
            f"导入的文件里还有{sheets}张表没有读入，数字可能少了", is_about_import=True
        )


def _totals_of_another_period(facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat if hand-entered totals are for a period slightly unlike the paper's."""
    taken = [fact for code, fact in facts.stated.items() if code in BY_CODE]
    if not taken:
        return
    scope = facts.scope
    exact = set(stated_totals(scope.towns, scope.period))
    listed = "、".join(
        f"{BY_CODE[fact.code].name}{fact.value}{BY_CODE[fact.code].unit}"
        for fact in taken
        if fact not in exact
    )
    if listed:
        whole = "上半年" if scope.is_half_year else "全年"
        yield SigningCaveat(
            f"填报的{listed}是{whole}的总数，本报告的期间与{whole}不同，请核对是否适用"
        )


def _overtaken_totals(draft: Draft, facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat for each confirmed total in the text that the records now exceed."""
    for code in sorted(facts.confirmed_totals - facts.stated.keys()):
        if facts.is_floor(code) and (sentences := _sentences(draft, code.__eq__)):
            figure = BY_CODE[code]
            counted = f"{figure.name}已登记{facts.counted(code)}{figure.unit}"
            yield SigningCaveat(f"{counted}，超过了确认过的总数，请重新确认总数", sentences)


def _possible_names(review: PaperReview, facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat on possible personal names that the text took from records' free text.

    A letter may accuse somebody whom no register knows, so only a person can tell. A reworded
    example is found by its facts, since the name may have survived the rewording.
    """
    chips = (placed.chip for placed in review.draft.chips)
    stories = [chip.text for chip in chips if (detail := detail_of(chip.code)) and detail.part]
    stories += (fact.story for sentence in review.checked for fact in sentence.facts)
    names = []
    for story in filter(None, dict.fromkeys(stories)):
        hints = (hint for hint in facts.hints_in(story) if hint.kind is HintKind.NAME)
        names += [story[hint.start : hint.end] for hint in hints]
    text = review.draft.text
    residents = facts.residents.named_in(text)  # they have a line of their own
    if names := [name for name in dict.fromkeys(names) if name in text and name not in residents]:
        listed = "、".join(f"“{name}”" for name in names)
        message = f"事例里的{listed}可能是姓名，是群众姓名的要删去，记录里也要删"
        yield SigningCaveat(message, _sentences_naming(text, names))


def _moved_follow_ups(review: PaperReview, facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat if follow-up items in the paper have changed since the cut-off day."""
    scope, chips = facts.scope, [placed.chip for placed in review.draft.chips]
    cited = [fact for sentence in review.checked for fact in sentence.facts]
    has_totals = any(
        key.startswith("follow_ups.") for key in (*(c.code for c in chips), *(f.key for f in cited))
    )
    told = facts.cited_addresses(chips) | {fact.address for fact in cited}
    moved = [item for item in scope.moved_follow_ups if has_totals or (item.book, item.row) in told]
    if moved and scope.town:
        states = (
            f"“{excerpt(item.text, MAX_ITEM_CHARS)}”（{item.unit}）{item.state}" for item in moved
        )
        yield SigningCaveat(
            f"正文写的是截至{format_month_day(scope.cut_off)}的情况，此后有{len(moved)}项交办事项"
            f"有变化：{'；'.join(states)}"
        )


def _register_of(code: str) -> str | None:
    if citation := valid_citation(code):
        return KINDS[citation.kind].register_slug or None
    figure = figure_of(code)
    return figure.source.register.slug if figure and figure.source.register else None


def _sentences(draft: Draft, is_affected: Callable[[str], bool]) -> tuple[str, ...]:
    starts = [placed.start for placed in draft.chips if is_affected(placed.chip.code)]
    return tuple(
        match[0]
        for match in SENTENCE.finditer(draft.text)
        if any(match.start() <= start < match.end() for start in starts)
    )


def _implausible_figures(draft: Draft, facts: ReportFacts) -> Iterator[SigningCaveat]:
    """Yield a caveat for each head count that seems too low beside a related statistic."""
    unchecked = {placed.chip.code for placed in draft.chips}
    facts.count_figures(c for a, _, b, _ in _IMPLAUSIBLE if a in unchecked for c in (a, b))
    for code, is_implausible, other, relation in _IMPLAUSIBLE:
        if code not in unchecked:
            continue
        value, base = facts.counted(code) or 0, facts.counted(other) or 0
        if base >= MIN_COMPARED and is_implausible(value, base):
            unchecked.remove(code)
            first, second = (
                f"{figure.name}{format_number(number)}{figure.unit}"
                for figure, number in ((require_figure(code), value), (require_figure(other), base))
            )
            message = f"{first}，{relation}{second}，人数可能没有登全"
            yield SigningCaveat(message, _sentences(draft, code.__eq__))
