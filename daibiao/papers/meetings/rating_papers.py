"""Build the ballot, tally sheet and feedback letters of a meeting that rates deputies or units."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.rating_meetings import (
    DEPUTIES,
    KINDS,
    PLACE,
    PROJECTS,
    UNITS,
    RatingMeeting,
    opinions_of,
    subject_name,
)
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft, day_or_blank, end_sentence, numbered
from daibiao.papers.meetings.form_rows import UNDATED, form_row
from daibiao.papers.meetings.standing_texts import fill, own_texts
from daibiao.text.documents.printed_form import COLUMNS, SIZE, FormRow, PrintedForm

ROWS_PER_PAGE = 10  # leaves room for names that wrap
NUMBER_WIDTH = 3
GRADE_WIDTH = 4
COUNT_WIDTH = 3
LAST_WIDTH = 4
OPINION_LINES = 5
BALLOT_NOTE = "说明：本票不记名。每行选一项，在相应的空格内画“○”；多选的，该行无效。"
CLOSINGS = {
    DEPUTIES: "请认真对待选民的评价和意见，继续密切联系群众，依法履行代表职责。",
    UNITS: "请认真对待测评结果，改进工作，并将有关情况书面报告主席团。",
    PROJECTS: "请认真研究代表的意见，做好项目的后续工作。",
}


@dataclass(frozen=True)
class Sheet:
    """The data for a rating meeting's ballot and tally sheet; `names` are those to be rated."""

    meeting: RatingMeeting
    town: str
    names: Sequence[str]

    @property
    def grade_labels(self) -> list[str]:
        return [UNITS.heading(grade) for grade in self.meeting.grades]

    def pages(
        self,
        name: str,
        head: FormRow,
        rows: list[FormRow],
        foot: list[FormRow],
        signs: tuple[str, ...],
    ) -> tuple[PrintedForm, ...]:
        meeting = self.meeting
        title = f"{self.town}{meeting.kind.name.removesuffix('测评')}测评{name}"
        under = (day_or_blank(meeting.day), meeting.shared_value(PLACE) or "")
        return tuple(
            PrintedForm(title, under, (head, *rows[start : start + ROWS_PER_PAGE], *foot), signs)
            for start in range(0, len(rows), ROWS_PER_PAGE)
        )


def build_ballot(sheet: Sheet) -> tuple[PrintedForm, ...]:
    """Return one voter's ballot, with a row for each subject."""
    labels = sheet.grade_labels
    widths = (NUMBER_WIDTH, COLUMNS - NUMBER_WIDTH - GRADE_WIDTH * len(labels))
    widths_of_all = (*widths, *[GRADE_WIDTH] * len(labels))
    head = _cells(("序号", sheet.meeting.kind.subject_label, *labels), widths_of_all)
    rows = [
        _cells((number, name, *[""] * len(labels)), widths_of_all)
        for number, name in enumerate(sheet.names, 1)
    ]
    foot = [
        form_row(("意见和建议：", COLUMNS), lines=OPINION_LINES),
        form_row((BALLOT_NOTE, COLUMNS), lines=2, size=SIZE),
    ]
    return sheet.pages("票", head, rows, foot, ())


def build_tally_sheet(sheet: Sheet) -> tuple[PrintedForm, ...]:
    """Return the tally sheet with the results that are entered; the rest is filled by hand."""
    meeting, kind = sheet.meeting, sheet.meeting.kind
    columns = (*meeting.grades, *kind.results)
    labels = (*sheet.grade_labels, *map(kind.heading, kind.results))
    counts = (*[COUNT_WIDTH] * len(meeting.grades), LAST_WIDTH)
    widths = (COLUMNS - sum(counts), *counts)
    results = [[_result(entry, column) for column in columns] for entry in meeting.entries]
    results = results or [[""] * len(columns)] * len(sheet.names)
    rows = [_cells((name, *row), widths) for name, row in zip(sheet.names, results, strict=True)]
    voters, issued, returned = (
        BLANK if (count := meeting.shared_value(column)) is None else count
        for column in ("voters", "issued", "returned")
    )
    present = f"参加选民{voters}人，" if kind is DEPUTIES else ""
    foot = form_row((f"{present}发出测评票{issued}张，收回{returned}张。", COLUMNS), lines=2)
    head = _cells((kind.subject_label, *labels), widths)
    return sheet.pages("计票单", head, rows, [foot], ("监票人：", "计票人：", UNDATED))


def _cells(texts: Sequence[object], widths: Sequence[int]) -> FormRow:
    return form_row(*zip(texts, widths, strict=True), lines=2, is_label=True, size=SIZE)


def _result(entry: RegisterRow, column: str) -> object:
    value = entry.row.get_rating_display() if column == "rating" else getattr(entry.row, column, "")
    return "" if value is None else value


def build_feedback_letters(
    meeting: RatingMeeting, known: TownLookups, today: date
) -> list[MeetingDraft]:
    """Return a letter to each rated deputy or unit, stating only its own result."""
    town, kind = known.township, meeting.kind
    letterhead = own_texts(town.pk).get("letterhead", "")
    return [
        MeetingDraft(
            title=f"关于反馈{kind.name.removesuffix('测评')}测评结果的函",
            addressee=f"{_addressee(entry)}：",
            body=f"{_findings(meeting, entry, known)}\n{_closing(entry, known)}",
            issuer=town.issuer,
            dated=day_or_blank(today),
            letterhead=fill(letterhead, {"乡镇": town.name, "会议": f"{kind.name}会"}),
        )
        for entry in meeting.entries
        if meeting.has_result(entry)
    ]


def _closing(entry: RegisterRow, known: TownLookups) -> str:
    """Return a feedback letter's closing request; for a unit, with any opinions and deadline."""
    opinions = opinions_of(entry) if entry.slug == UNITS.slug else []
    if not opinions:
        return CLOSINGS[KINDS[entry.slug]]
    due = day_or_blank(max((row.due_on for row in opinions if row.due_on), default=None))
    listed = numbered(end_sentence(row.text.rstrip("；;")) for row in opinions)
    office = known.township.wording("主席团")
    request = f"请认真研究评议意见，改进工作，并于{due}前将落实情况书面报告{office}。"
    return f"评议意见如下：\n{listed}\n{request}"


def _addressee(entry: RegisterRow) -> str:
    if entry.slug == DEPUTIES.slug:
        return f"{entry.row.deputy.name}代表"
    return str(entry.row.unit or BLANK)


def _findings(meeting: RatingMeeting, entry: RegisterRow, known: TownLookups) -> str:
    row, day = entry.row, day_or_blank(meeting.day)
    office = known.township.wording("主席团")
    if meeting.kind is PROJECTS:
        return (
            f"{day}，{office}组织对你单位实施的民生实事项目“{subject_name(entry, known)}”"
            f"进行了年终测评，结果为“{row.get_rating_display()}”。"
        )
    votes = "，".join(
        f"{UNITS.heading(grade)}{entry.value(grade)}票"
        for grade in meeting.grades
        if entry.value(grade) is not None
    )
    if meeting.kind is DEPUTIES:
        place = f"在{row.event.place}" if row.event.place else ""
        voters = f"，{row.voters}名选民参加" if row.voters else ""
        opinions = f"选民提出意见{row.opinions}条。" if row.opinions else ""
        opening = f"{day}，您{place}向选民报告了履职情况{voters}。"
        return f"{opening}现将测评结果反馈如下：\n{votes}。{opinions}"
    totals = {"发出测评票": row.issued, "收回": row.returned, "有效票": row.valid}
    ballots = "，".join(f"{words}{count}张" for words, count in totals.items() if count)
    opening = f"{day}，{office}组织对你单位的工作进行了评议。现将测评结果反馈如下："
    return f"{opening}\n{f'{ballots}。其中，' if ballots else ''}{votes}。"
