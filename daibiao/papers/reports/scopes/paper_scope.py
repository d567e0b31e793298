"""List whom and which period a paper can be about, and guess both from its title and signature.

A guess only preselects: the clerk sees it beside the paper's name, and the commands print it.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from daibiao.core.people.models import Group, Person
from daibiao.core.places.models import Home, Township
from daibiao.figures.subjects import SubjectKind
from daibiao.figures.subperiods import PARTS_OF_A_YEAR, days_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import NAME_KINDS, held_sessions
from daibiao.papers.reports.periods import ReportSpan, custom_span
from daibiao.papers.reports.reader.session_names import (
    is_same_session,
    sessions_named_in,
)
from daibiao.papers.reports.reader.tables.form_cells import CellKind, form_cells, kind_of
from daibiao.papers.reports.reader.tables.time_headings import period_of_form
from daibiao.papers.reports.reader.town_names import load_town_names
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Names, Role, words_of
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.outline import is_personal_report, reviewed_years
from daibiao.text.prose.reported_year import is_title_of_plan, title_lines

WHOLE_TOWN = "town"
MAX_BYLINE_CHARS = 30
HEAD_LINES, FOOT_LINES = 4, 3
_KINDS_BY_WORD = {"小组": SubjectKind.GROUP, "之家": SubjectKind.HOME}
# A report or a speech names the session that hears it, and is about the year.
_READ_AT_A_SESSION = lazy_re("在.*(?:会议|人代会|大会)上|工作报告|工作总结|讲话|材料|文件")
_OF_THE_OFFICE = ("主席", "主任", "工委")


@dataclass(frozen=True)
class PaperSubject:
    """A session, deputy, group or home that a paper can be about; `label` tells namesakes apart."""

    kind: SubjectKind
    row: int
    name: str
    label: str

    @property
    def key(self) -> str:
        return f"{self.kind.register_slug}:{self.row}"


def subjects_of(town: Township) -> list[PaperSubject]:
    """Return all that a paper can be about: sessions, homes, groups, and deputies, past too."""
    homes = Home.objects.counted().filter(township=town)
    groups = Group.objects.counted().filter(township=town)
    subjects = [
        *sessions_of(town),
        *(PaperSubject(SubjectKind.HOME, home.pk, home.name, home.name) for home in homes),
        *(PaperSubject(SubjectKind.GROUP, group.pk, group.name, group.name) for group in groups),
    ]
    persons = Person.objects.filter(township=town).order_by("name", "pk")
    deputies = [*persons.values_list("pk", "name", "village__name")]
    namesakes = Counter(name for _, name, _ in deputies)
    for row, name, village in deputies:
        label = f"{name}（{village or row}）" if namesakes[name] > 1 else name
        subjects.append(PaperSubject(SubjectKind.DEPUTY, row, name, label))
    return subjects


def sessions_of(town: Township, period: Period | None = None) -> list[PaperSubject]:
    """Return the sessions that were held, in the period or ever, the latest first."""
    held = held_sessions(town).order_by("-held_on").values_list("pk", "title", "held_on")
    return [
        PaperSubject(SubjectKind.SESSION, row, title, f"{title}（{day.year}年{day.month}月）")
        for row, title, day in held
        if day and (period is None or day in period)
    ]


def session_named(text: str, sessions: Sequence[PaperSubject]) -> PaperSubject | None:
    """Return the one session that the text speaks of; None if it names none, or several."""
    fitting = [
        {session for session in sessions if is_same_session(words, session.name)}
        for words in sessions_named_in(text)
    ]
    named = set().union(*fitting)
    return named.pop() if len(named) == 1 and all(fitting) else None


def scope_of(town: Township, period: Period, subject: PaperSubject | None) -> ReportScope:
    if subject is None:
        return ReportScope(town, period)
    return ReportScope(town, period, subject.kind.register_slug, subject.row)


def propose_subject(text: str, town: Township, period: Period) -> PaperSubject | None:
    """Guess the deputy, group, home or session that a text is about; None if the town or unsure.

    A deputy's name in a byline makes it their paper only if they speak of their own work.
    """
    text, names = tidy_text(text).text, load_town_names(town, period)
    lines = parse(text).lines
    title = "".join(line.text for line in title_lines(lines)).partition("。")[0]
    places: list[tuple[SubjectKind, Sequence[str]]] = [(SubjectKind.DEPUTY, [title])]
    if typed := _names_on_cards(text):
        return _subject_called(typed.pop(), town, names) if len(typed) == 1 else None
    if any(word in title for word in _OF_THE_OFFICE):
        places = []
    bylines = [
        line.text
        for line in (*lines[1:HEAD_LINES], *lines[1:][-FOOT_LINES:])
        if len(line.text) <= MAX_BYLINE_CHARS and "。" not in line.text
        if not _is_of_a_list(line.text)
    ]
    if is_personal_report(text):
        openings = [
            line.text.partition("。")[0] for line in lines[1:HEAD_LINES] if "我" in line.text
        ]
        places += [(SubjectKind.DEPUTY, bylines), (SubjectKind.DEPUTY, openings)]
    else:
        places += [(SubjectKind.GROUP, [title]), (SubjectKind.HOME, [title])]
        # A title such as 代表之家工作总结 leaves the name to the signature.
        places += [(kind, bylines) for word, kind in _KINDS_BY_WORD.items() if word in title]
    for kind, texts in places:
        if named := {name for passage in texts for name in _names_in(passage, kind, names)}:
            fitting = [
                subject
                for subject in subjects_of(town)
                if subject.kind is kind and subject.name in named
            ]
            return fitting[0] if len(fitting) == 1 else None
    is_read_there = _READ_AT_A_SESSION.search(title) or is_personal_report(text)
    return None if is_read_there else session_named(title, sessions_of(town, period))


def _names_on_cards(text: str) -> set[str]:
    """Return the names that head a text's one-person forms; none if they are only an annex."""
    named = [cell for cells in form_cells(text) for cell in cells if cell.card_name]
    is_annex = bool(named) and "。" in text[: named[0].start]
    return set() if is_annex else {cell.card_name or "" for cell in named}


def _subject_called(name: str, town: Township, names: Names) -> PaperSubject | None:
    """Return the one deputy, group or home with this name or alias (柳湾村联络站), or None."""
    called = {name, *(one.value for one in names.get(name, ()) if one.kind in {"home", "group"})}
    fitting = [one for one in subjects_of(town) if one.label in called]
    return fitting[0] if len(fitting) == 1 and not name.endswith(("村", "社区")) else None


def _is_of_a_list(line: str) -> bool:
    """Whether a line is a row of a list, unlike a label with its value: 姓名⇥马成栋."""
    first, is_row, _ = line.strip().partition("\t")
    return bool(is_row) and (first.isdecimal() or kind_of(first) is not CellKind.TEXT)


def _names_in(text: str, kind: SubjectKind, names: Names) -> Iterator[str]:
    """Yield the names of deputies, groups or homes in the text, as `kind` says.

    A village's name stands for its deputies' home only if the text has 之家 or 联络站.
    """
    for word in words_of(text, 0, len(text), names):
        meant = names.get(word.meaning, ()) if word.role is Role.NAME else ()
        is_a_village = any(named.kind == "village" for named in meant)
        if not is_a_village or "之家" in text or "联络站" in text:
            yield from (named.value for named in meant if named.kind == NAME_KINDS[kind])


def propose_span(text: str, spans: Sequence[ReportSpan]) -> ReportSpan:
    """Return the period that the paper's title or text names, or else the first of `spans`.

    That default is the office's own year. A paper on a term of office whose first day is not
    recorded gets it too, and none of its counts.
    """
    office, text = spans[0], tidy_text(text).text
    year = office.period.book_year
    if reviewed := reviewed_years(text, year):
        terms = [span for span in spans if span.is_term]
        if reviewed.since is None:
            return term_to_review(terms, year) or office
        if reviewed.since > year:
            return office
        since = custom_span(date(reviewed.since, 1, 1), office.period.last)
        return next((term for term in terms if term.period.first.year == reviewed.since), since)
    title = "".join(line.text for line in title_lines(parse(text).lines)).partition("。")[0]
    part = None if is_title_of_plan(title) else period_of_form(text).part_of(year)
    if part and part.last.year == year and "。" not in text.partition("\t")[0]:
        own = custom_span(part.first, part.last)
        return next((span for span in spans if span.period == part), own)
    times = [word.meaning for word in words_of(title, 0, len(title)) if word.role is Role.WHEN]
    months = next((time for time in times if "-" in time), "")
    if months not in PARTS_OF_A_YEAR or is_title_of_plan(title):
        return office
    days = days_of(months, Period.year(year))
    return next((span for span in spans if span.period == days), office)


def term_to_review(terms: Sequence[ReportSpan], year: int) -> ReportSpan | None:
    """Return the latest term of office that began before the year, or else the latest of all."""
    return next((one for one in terms if one.period.first.year < year), next(iter(terms), None))
