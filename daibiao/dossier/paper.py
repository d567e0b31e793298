"""The dossier as the paper form that lies in the file: exactly one page."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from daibiao.documents.form import (
    FormCell,
    FormRow,
    PrintedForm,
    cell_capacity,
    fit_items,
    truncate,
)
from daibiao.dossier.parts import Basics, Deed, Dossier
from daibiao.dossier.queries import AROUND

NUMBERS = "二三四五六七八"
NONE = "没有记录。"
# columns of the grid
LABEL = 4
WORDS = 20
LINES = (5, 3, 5, 8, 6, 3, 3)  # of the parts two to eight


def form_of(dossier: Dossier, town: str) -> PrintedForm:
    first, last = dossier.period.first, dossier.period.last
    parts = zip(NUMBERS, dossier.parts[1:], sentences(dossier), LINES, strict=True)
    return PrintedForm(
        title=f"{town}人大代表履职档案",
        under=(f"{_day(first)}—{_day(last)}", "由台账汇总；不打分，不排名"),
        rows=(
            *_basics(dossier.basics),
            *(
                _part(f"{number}、{title}", sentence, part.deeds, lines)
                for number, (title, part), sentence, lines in parts
            ),
        ),
        signs=("核对人：", "代表本人：", "　　年　　月　　日"),
    )


def sentences(dossier: Dossier) -> tuple[str, ...]:
    """What is counted in the parts two to eight, each a sentence."""
    met, done, papers = dossier.meetings, dossier.activities, dossier.suggestions
    absent = f"，未经批准缺席{met.absences}次" if met.absences else ""
    leave = f"，请假获准{met.leaves}次" if met.leaves else ""
    together = f"参加活动{done.together}次，接待选民{done.receptions}次，走访联系{done.visits}户次"
    sentences = (
        f"本届人代会{len(met.sessions)}次，出席{met.present}次{leave}{absent}。",
        f"参加{_there(dossier.inspections.deeds)}次。",
        f"参加{_there(dossier.trainings.deeds)}场次。",
        f"{together}，收到群众意见{done.opinions}条；联系户{len(done.households)}户。",
        f"领衔{papers.led}件，附议{papers.cosponsored}件。",
        f"向选民述职{len(dossier.reports.deeds)}次，本届共{dossier.reports.in_term}次。",
        f"{len(dossier.awards.deeds)}项。",
    )
    always = (met, done)  # these count what has no row of its own
    parts = (part for _, part in dossier.parts[1:])
    return tuple(
        words if part.deeds or part in always else NONE
        for words, part in zip(sentences, parts, strict=True)
    )


def _there(deeds: Iterable[Deed]) -> int:
    return sum(deed.was_there for deed in deeds)


def _part(label: str, typed: str, deeds: Sequence[Deed], lines: int) -> FormRow:
    """Visits are told by their number: a list of them would fill the page."""
    years = {deed.day.year for deed in deeds if deed.day}
    shown = [deed for deed in deeds if deed.register != "visits"]
    listed = [_deed_in_words(deed, with_year=len(years) > 1) for deed in shown]
    text = fit_items(typed, listed, WORDS, lines)
    return FormRow((FormCell(label, LABEL, is_label=True), FormCell(text, WORDS)), lines)


def _deed_in_words(deed: Deed, *, with_year: bool) -> str:
    day = f"{deed.day.month}月{deed.day.day}日" if deed.day else ""
    year = f"{deed.day.year}年" if deed.day and with_year else ""
    return f"{year}{day}{deed.title}{'' if deed.was_there else f'（{deed.note}）'}"


def _basics(basics: Basics) -> tuple[FormRow, ...]:
    seats = "；".join(
        f"{seat.level}代表，{_month(seat.since)}{'补选' if seat.by_election else '当选'}"
        + (f"，{_month(seat.until)}离任" if seat.until else "")
        for seat in basics.seats
    )
    district = next((seat.district for seat in basics.seats if seat.district), "")
    return (
        _pairs(("姓名", basics.name), ("性别", basics.sex), ("出生年月", basics.birth)),
        _pairs(
            ("民族", basics.ethnicity), ("政治面貌", basics.party), ("文化程度", basics.education)
        ),
        _pairs(("单位职务", basics.post), ("选区", f"{district} {basics.village}".strip())),
        _pairs(("代表小组", "、".join(basics.groups)), ("代表之家", "、".join(basics.homes))),
        _pairs(("任职", seats)),
    )


def _pairs(*pairs: tuple[str, str]) -> FormRow:
    """Labels with what they name, over the whole width."""
    wide = 24 // len(pairs) - LABEL
    cells = []
    for label, words in pairs:
        value = truncate(words or "—", cell_capacity(wide, 1))
        cells += [FormCell(label, LABEL, is_label=True), FormCell(value, wide)]
    return FormRow(tuple(cells))


def _day(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def _month(day: date | None) -> str:
    return f"{day.year}年{day.month}月" if day and day != AROUND else ""
