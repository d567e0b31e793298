"""Choose this year's highlights and next year's priorities, and put them into an outline."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.figures.codes import require_figure
from daibiao.figures.comparisons import AGAINST, GROWTH, LAST_YEAR
from daibiao.papers.reports.drafts.draft import BODY
from daibiao.papers.reports.drafts.recipe import Readership
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.outlines.form import OutlineLine, PaperOutline
from daibiao.papers.reports.writing.sentences.catalogue import (
    HighlightRule,
    subject_of_register,
    subjects,
)

HIGHLIGHTS = "year.highlights"
DIRECTIONS = "year.directions"
NONE_CHOSEN = "none"
PRACTICE = "highlight_practice"
OWN_DIRECTION = "own_ahead"
USUAL_DIRECTIONS = ("supervision_ahead", "suggestions_ahead", "contact_ahead", "building_ahead")
# Each is proposed if the town has records that one of these figures counts.
_PLANS_FOR_THE_COUNTY = {
    "publicity_ahead": ("bulletins.written", "training.materials", "campaigns.running"),
    "assistance_ahead": ("households.linked", "assistance.plans"),
}
MAX_PROPOSED = 3
MAX_PROPOSED_FIELDS = 2
MIN_RECORDS_OF_A_FIELD = 2  # one visit to a river is no year of work on drinking water
MIN_WEIGHT = 7
MIN_GROWTH = 30  # per cent
MIN_GROWN_COUNT = 5
# What speaks for a highlight: its weight, the most records that count, and its name.
_DECISIVE = 100
_STAR, _MAX_STARS = 5, 4
_CHANGE = 12
_IN_A_FIELD = {
    "inspection": (2, 2, "视察调研{}次"),
    "special_report": (1, 2, "审议报告{}项"),
    "solved_suggestion": (3, 3, "解决建议{}件"),
    "closed_opinion": (1, 6, "有办结的群众意见"),
}
_PUT_RIGHT = ("solved_suggestion", "closed_opinion")
_FINISHED_WORK = {
    "highlight_election": ("elections.elected", _DECISIVE, "选出代表{}名"),
    "highlight_projects": ("livelihood.completed", 3, "完工{}项"),
    "highlight_homes": ("homes.new", 4, "新建{}个"),
}


@dataclass(frozen=True)
class HighlightCandidate:
    """A topic that could be one of the year's highlights, with its score and the reasons shown."""

    key: str
    weight: int
    reasons: tuple[str, ...]
    is_slight: bool = False  # it can be chosen, but is not proposed


def planned_form(form: PaperOutline, facts: ReportFacts) -> PaperOutline:
    """Return the outline with its placeholders expanded to the chosen highlights and priorities."""
    if not any(line.highlights or line.directions for line in form.lines):
        return form
    highlights, directions = chosen_highlights(facts), chosen_directions(facts, form.reader)
    lines = (new for line in form.lines for new in _expand(line, highlights, directions))
    return form.model_copy(update={"lines": tuple(lines)})


def _expand(
    line: OutlineLine, highlights: list[str], directions: list[str]
) -> Iterator[OutlineLine]:
    if not (line.highlights or line.directions):
        yield line
    for group in line.highlights:
        for key in highlights:
            if (highlight := subjects()[key].highlight) and highlight.group == group:
                yield OutlineLine(kind=line.kind, text=f"{highlight.heading}。", subjects=(key,))
    if line.directions:
        for key in directions:
            heading = f"{subjects()[key].direction}。"
            if line.kind == BODY:
                heading = f"一是{heading}"
            yield OutlineLine(kind=line.kind, text=heading, subjects=(key,))


def is_chosen_yearly(key: str) -> bool:
    return key in subjects() and bool(subjects()[key].highlight or subjects()[key].direction)


def chosen_highlights(facts: ReportFacts) -> list[str]:
    """Return the topic keys of the year's highlights: the clerk's choice, or else proposed.

    The town's named initiative is always added if it has one.
    """
    stated = facts.answer(HIGHLIGHTS).split()
    keys = [key for key in stated if key in subjects()] if stated else proposed_highlights(facts)
    return [*keys, *([PRACTICE] if facts.answer("year.practice") else ())]


def chosen_directions(facts: ReportFacts, reader: Readership = Readership.HALL) -> list[str]:
    """Return the topic keys of next year's priorities: the clerk's choice, or the defaults.

    For the county, the defaults include further tasks that the town has records for.
    """
    stated = facts.answer(DIRECTIONS).split()
    if not stated:
        stated = [
            *USUAL_DIRECTIONS,
            *(_recorded_plans(facts) if reader is Readership.COUNTY else ()),
        ]
    own = [OWN_DIRECTION] if facts.answer("year.direction") else []
    return [*own, *(key for key in stated if key in subjects())]


def _recorded_plans(facts: ReportFacts) -> Iterator[str]:
    for key, codes in _PLANS_FOR_THE_COUNTY.items():
        facts.count_figures(codes)
        if any(facts.number(code) for code in codes):
            yield key


def proposed_highlights(facts: ReportFacts) -> list[str]:
    """Return the keys of the best-scoring highlights, with a cap on those for policy areas."""
    worthy = [
        candidate.key
        for candidate in candidates(facts)
        if candidate.weight >= MIN_WEIGHT and not candidate.is_slight
    ]
    fields = [key for key in worthy if (found := subjects()[key].highlight) and found.field]
    return [key for key in worthy if key not in fields[MAX_PROPOSED_FIELDS:]][:MAX_PROPOSED]


def candidates(facts: ReportFacts) -> list[HighlightCandidate]:
    """Return each possible highlight that the records support, the best-scoring first."""
    highlights = {
        key: subject.highlight for key, subject in subjects().items() if subject.highlight
    }
    facts.count_figures(code for code, *_ in _FINISHED_WORK.values())
    in_fields, stars = _records_by_field(facts)
    stars.update(
        n.part or subject_of_register(n.book) for n in facts.notes.values() if n.is_starred
    )
    found = []
    for key, highlight in highlights.items():
        reasons = [*_finished(key, facts), *_changes(highlight, facts)]
        for kind, (weight, most, words) in _IN_A_FIELD.items():
            count = in_fields[highlight.field, kind]
            if highlight.field and count:
                reasons.append((weight * min(count, most), words.format(count)))
        if count := sum(stars[name] for name in (highlight.field, *highlight.covers) if name):
            reasons.append((_STAR * min(count, _MAX_STARS), f"{count}条标为写进报告"))
        if reasons and (not highlight.needs or facts.number(highlight.needs)):
            weights, texts = zip(*reasons, strict=True)
            is_slight = bool(highlight.field) and not _backs_heading(highlight.field, in_fields)
            found.append(HighlightCandidate(key, sum(weights), texts, is_slight))
    return sorted(found, key=lambda candidate: -candidate.weight)


def _backs_heading(field: str, in_fields: Counter[tuple[str, str]]) -> bool:
    """Whether a policy area has enough records, with a solved matter, to be a highlight.

    Its heading claims that problems were solved, which inspections alone do not show.
    """
    records = sum(in_fields[field, kind] for kind in _IN_A_FIELD)
    return records >= MIN_RECORDS_OF_A_FIELD and any(in_fields[field, kind] for kind in _PUT_RIGHT)


def _records_by_field(facts: ReportFacts) -> tuple[Counter[tuple[str, str]], Counter[str]]:
    """Count citable records by (policy area, kind), and those marked for the report by area."""
    tellable = (r for kind in _IN_A_FIELD for r in facts.candidates(kind) if facts.may_tell(r))
    records = [(facts.field_of(record), record) for record in tellable]
    return (
        Counter((field, record.kind) for field, record in records),
        Counter(field for field, record in records if facts.is_starred(record)),
    )


def _finished(key: str, facts: ReportFacts) -> Iterator[tuple[int, str]]:
    if key in _FINISHED_WORK:
        code, weight, words = _FINISHED_WORK[key]
        if code not in facts.stated and (count := int(facts.number(code) or 0)):
            yield weight * count, words.format(count)


def _changes(highlight: HighlightRule, facts: ReportFacts) -> Iterator[tuple[int, str]]:
    """Yield (weight, reason) if a highlight's statistic is new or much higher than last year."""
    code = highlight.figure
    if not code or not facts.has_last_year or (facts.number(code) or 0) < MIN_GROWN_COUNT:
        return
    before, growth = (f"{code}{AGAINST}{change}" for change in (LAST_YEAR, GROWTH))
    facts.count_figures([before, growth])
    name = require_figure(code).name
    if not facts.counted(before):
        yield _CHANGE // 2, f"去年没有{name}的记录"
    elif (facts.counted(growth) or 0) >= MIN_GROWTH and facts.is_comparable(code):
        yield _CHANGE, f"{name}比去年明显增多"
