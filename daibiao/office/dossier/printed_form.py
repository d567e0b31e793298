"""The dossier as a printed form (履职登记表) of exactly one page."""

from collections.abc import Callable, Sequence
from datetime import date

from daibiao.lib.date_text import format_day, format_month, format_month_day
from daibiao.lib.office_wording import COUNTY, HOME
from daibiao.office.dossier import counts
from daibiao.office.dossier.parts import Basics, Dossier, DossierRecord
from daibiao.office.dossier.queries import AROUND
from daibiao.text.documents.printed_form import (
    FormCell,
    FormRow,
    PrintedForm,
    cell_capacity,
    fit_items,
    truncate,
)

# How a record reads in a list, where its title alone would not say what the deputy did.
DEED_PATTERNS = {
    "receptions": "{kind}（{title}）",
    "disputes": "{kind}（{title}）",
    "deputy-reports": "{kind}（{title}）",
    "suggestions": "{kind}《{title}》",
}
# columns of the grid
LABEL_WIDTH = 4
TEXT_WIDTH = 20
LINES_PER_PART = (5, 3, 5, 8, 6, 3, 3)  # of the parts two to eight


def build_dossier_form(
    dossier: Dossier,
    town: str,
    home: str = HOME,
    county: str = COUNTY,
    clear: Callable[[str], str] = str,
) -> PrintedForm:
    """Return the deputy's form; `home` and `county` are the office's words for those.

    `clear` filters the title of each record.
    """
    first, last = dossier.period.first, dossier.period.last
    parts = zip(dossier.parts[1:], part_summaries(dossier), LINES_PER_PART, strict=True)
    return PrintedForm(
        title=f"{town}人大代表履职登记表",
        under=(f"{format_day(first)}—{format_day(last)}", dossier.caveat or "根据台账汇总"),
        rows=(
            *_basics_rows(dossier.basics, home, county),
            *(
                _part_row(title, sentence, part.deeds, lines, clear)
                for (title, part), sentence, lines in parts
            ),
        ),
        signs=("核对人：", "代表本人：", "　　年　　月　　日"),
    )


def part_summaries(dossier: Dossier) -> tuple[str, ...]:
    """Return a sentence for each of parts two to eight; "" leaves a part to be written in."""
    meetings, activities, suggestions = dossier.meetings, dossier.activities, dossier.suggestions
    absent = f"，未经批准缺席{meetings.absences}次" if meetings.absences else ""
    leave = f"，请假获准{meetings.leaves}次" if meetings.leaves else ""
    held = len(meetings.sessions) + meetings.unknown
    unrolled = f"，另{meetings.unknown}次没有出席记录" if meetings.unknown else ""
    part_summaries = (
        f"本届已登记人代会{held}次，出席{meetings.present}次{leave}{absent}{unrolled}。"
        if meetings.sessions
        else "",
        f"参加{counts.INSPECTIONS.of(dossier)}次。",
        f"参加{counts.TRAININGS.of(dossier)}场次。",
        _summarize_activities(dossier),
        f"领衔{suggestions.led}件，附议{suggestions.cosponsored}件。",
        f"向选民述职{counts.REPORTS.of(dossier)}次，本届共{dossier.reports.in_term}次。",
        f"{counts.AWARDS.of(dossier)}项。",
    )
    always_shown = (meetings, activities)  # these count what has no row of its own
    parts = (part for _, part in dossier.parts[1:])
    return tuple(
        sentence if part.deeds or part in always_shown else ""
        for sentence, part in zip(part_summaries, parts, strict=True)
    )


def _summarize_activities(dossier: Dossier) -> str:
    """Where rolls are missing, a 0 would only mean that nobody wrote the name down."""
    activities = dossier.activities
    numbers = {
        "参加活动{}次，": activities.together,
        "接待选民{}次，": activities.receptions,
        "走访联系{}户次，": activities.visits,
        "收到群众意见{}条；": activities.opinions,
        "联系户{}户。": len(activities.households),
    }
    if not any(numbers.values()):
        return ""
    known = [words.format(n) for words, n in numbers.items() if n or not dossier.caveat]
    return "".join(known)[:-1] + "。"


def _part_row(
    label: str,
    summary: str,
    deeds: Sequence[DossierRecord],
    lines: int,
    clear: Callable[[str], str],
) -> FormRow:
    """Build one part's row. Visits are only counted, because listing them would fill the page."""
    years = {deed.day.year for deed in deeds if deed.day}
    shown = [deed for deed in deeds if deed.register != "visits"]
    listed = [_format_deed(deed, clear(deed.title), with_year=len(years) > 1) for deed in shown]
    text = fit_items(summary, listed, TEXT_WIDTH, lines)
    return FormRow((FormCell(label, LABEL_WIDTH, is_label=True), FormCell(text, TEXT_WIDTH)), lines)


def _format_deed(deed: DossierRecord, title: str, *, with_year: bool) -> str:
    day = format_month_day(deed.day) if deed.day else ""
    year = f"{deed.day.year}年" if deed.day and with_year else ""
    pattern = DEED_PATTERNS.get(deed.register, "{title}")
    is_quoted = title.startswith("《") and title.endswith("》")
    words = pattern.format(kind=deed.kind, title=title[1:-1] if is_quoted else title)
    # The form leaves the office, and a reason for leave may tell of an illness.
    absence = "" if deed.was_there else f"（{deed.presence}）"
    return f"{year}{day}{words}{absence}"


def _basics_rows(basics: Basics, home: str, county: str) -> tuple[FormRow, ...]:
    seats = "；".join(
        f"{county if seat.level == COUNTY else seat.level}代表，"
        f"{_format_month(seat.since)}{'补选' if seat.by_election else '当选'}"
        + (f"，{_format_month(seat.until)}离任" if seat.until else "")
        for seat in basics.seats
    )
    birth = basics.birth.replace("-", ".")
    district = next((seat.district for seat in basics.seats if seat.district), "")
    return (
        _label_value_row(("姓名", basics.name), ("性别", basics.sex), ("出生年月", birth)),
        _label_value_row(
            ("民族", basics.ethnicity), ("政治面貌", basics.party), ("文化程度", basics.education)
        ),
        _label_value_row(
            ("单位职务", basics.post),
            ("选区" if district else "所在村", f"{district} {basics.village}".strip()),
        ),
        _label_value_row(("代表小组", "、".join(basics.groups)), (home, "、".join(basics.homes))),
        _label_value_row(("任职", seats)),
    )


def _label_value_row(*pairs: tuple[str, str]) -> FormRow:
    width = 24 // len(pairs) - LABEL_WIDTH
    cells = []
    for label, text in pairs:
        value = truncate(text or "—", cell_capacity(width, 1))
        cells += [FormCell(label, LABEL_WIDTH, is_label=True), FormCell(value, width)]
    return FormRow(tuple(cells))


def _format_month(day: date | None) -> str:
    return format_month(day) if day and day != AROUND else ""
