"""Reads values for every row (date, event, village, person) from a table's title and tab."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import read_name
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.list_titles import ROLL_WITH_EVENT, add_title_values
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.region import TableRegion
from daibiao.office.importing.layouts.tables.row_kinds import is_fill_in
from daibiao.office.importing.layouts.tables.same_headings import sibling_rows
from daibiao.office.importing.layouts.tables.title_dates import (
    date_from_tab,
    day_in,
    default_month,
    parse_date_text,
)
from daibiao.office.importing.layouts.tables.title_kinds import (
    exact_choice_in,
    fallback_name,
    fuzzy_choice_in,
    parse_title_choices,
    state_from_tab,
    yes_no_in_section,
    yes_no_in_title,
)
from daibiao.office.importing.layouts.tables.titles import parse_title
from daibiao.office.parsing import cells
from daibiao.office.parsing.clauses import clauses_of
from daibiao.office.parsing.colloquial import formalize_heading
from daibiao.office.parsing.deadlines import find_reply_period
from daibiao.office.parsing.lines import WorkbookContext
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.subjects import registers_mentioned_in
from daibiao.office.parsing.synonyms import with_standard_synonyms
from daibiao.records.catalogue import BY_CODE

_SECTION = re.compile(rf"[（(]?[{ONE_TO_TEN}]+[、)）.．]")
_LABEL = re.compile(
    r"(?:^|(?<=[\s；;，,）)（(]))((?:[㐀-鿿]|(?<=[㐀-鿿])[/／](?=[㐀-鿿])|[（(][㐀-鿿]{1,6}[）)]){2,12}?)\s*[:：]\s*"
)
# labels that describe the document, not its rows
_DOCUMENT_LABEL = re.compile(
    r"导出|生成|下载|查询|填|制表|制单|造[册表]|建[册表档]|整理|汇总|归档|存档|更新|印[制发]|报送|上报|统计|截止|编制|打印|审核|说明|注意|备注|^单位$|^注$"
)
_A_HOME = re.compile(r"(?:人大)?(?:代表)?(?:之家|联络站|家站|工作站|活动室)")
TITLE_ROWS = 6
_BRACKETED = re.compile(r"[（(][^）)]*[）)]")
_BARE_DATE_LABELS = frozenset(["时间", "日期"])
_DATE_LABEL = re.compile("(?:日[期子]?|时间)$")
_NOTE_PREFIX = re.compile(r"^(填表说明|填写说明|说明|注|#)")
_ROLL_TITLE = re.compile(r"[㐀-鿿](?:签到|考勤|点名|出席|请假)[册表簿单本]$")  # 视察：水库签到册
_NUMBERED = re.compile(rf"^(?:[{ONE_TO_TEN}]+[、.．]|[（(][{ONE_TO_TEN}]+[)）])")
_AFTER_DEPUTY_NAME = re.compile(r"(?<=^.{2})代表.*|(?<=^.{3})代表.*")  # 陈刚代表民情走访本
_DEPUTY_IN_TITLE = re.compile(
    r"(?:[镇乡县市]?人大)?代表(?!全|联系|走访)([㐀-鿿]{2,3}?)(?:同志)?(?=20\d\d年|走访|联系|入户|民情|履职|接待|的|$)"
)
_VILLAGE = re.compile(r"(?:村|社区)$")
_RATE_WORDS = re.compile(r"^(?:每[人名位个天日次场]+)+|(?<=元)\s*[/／每].*$")
_BY_ELECTED = re.compile(r"(?<![含及和、/／（(或])[补增]选(?![后及和、/／或])")
_OPENING_BRACKETS = frozenset("（(")
SIGNATURE_ROWS = 3
_EVENT_WORD = re.compile(r"次会议|人代会|培训|视察|调研|执法检查")
_IN_SESSION = "in_session"
_SESSION_LABEL = re.compile(r"会次|届次|会议|大会")
_A_SESSION = re.compile(r"次(?:会议|大会|人代会)$")
_OUTCOMES = frozenset({"replied_on", "result_class", "satisfaction"})
_DATES = (Kind.DATE, Kind.MONTH)


def parse_surroundings(
    place: TableRegion, match: RegisterMatch, workbook: WorkbookContext
) -> dict[str, Any]:
    """Return the field values that the text around a table gives every row."""
    above = place.sheet.rows[place.above : place.header.row]
    values = parse_title(match.kind, place.title, place.tab, workbook)
    if home := home_of_sheet(match, place):
        values |= home
    if _SECTION.match(place.subtitle):  # 一、票决通过（7项） over a header of its own
        answers = yes_no_in_section(match.kind, place.subtitle)
        values |= {name: value for name, value in answers.items() if name not in match.columns}
    if _is_by_election_roster(match, f"{place.title} {place.tab}"):
        values["_facts"] = {"by_election": True}
    traits = yes_no_in_title(match.kind, place.title)
    if match.kind.field(_IN_SESSION) and _names_a_session(above):
        traits.setdefault(_IN_SESSION, True)
    values |= {name: value for name, value in traits.items() if name not in match.columns}
    values = parse_title_choices(match.kind, place.title, {*match.columns, *values}) | values
    workbook = replace(
        workbook, year=values.get("_year", workbook.year)
    )  # 1月征集 under 2024年民生实事
    values = parse_text_above(match, above, place.tab or place.sheet.name, workbook) | values
    if (day := match.kind.day) and day not in {*match.columns, *values}:
        below = [
            row
            for row in place.sheet.rows[place.end - SIGNATURE_ROWS : place.end]
            if _is_signature_row(row)
        ]
        values |= {
            name: value
            for name, value in parse_labelled_values(match, below, workbook)
            if name == day
        }
    if sibling_rows(place.header, workbook):  # 水利供水 beside 电力网络: each part is of one kind
        parts = fuzzy_choice_in(match.kind, remove_spaces(place.sheet.name))
        values = {n: code for n, code in parts.items() if n not in match.columns} | values
    return values


def _names_a_session(above: Sequence[Sequence[Any]]) -> bool:
    """Whether a labelled value above the table names the congress session of all its rows."""
    pairs = (pair for row in above for pair in _label_value_pairs(row))
    return any(
        _SESSION_LABEL.search(label) and _A_SESSION.search(_BRACKETED.sub("", str(text)).strip())
        for label, text in pairs
    )


def days_above(above: Sequence[Sequence[Any]], field: ImportField, year: int) -> list[date]:
    """Return the dates above a table that could be the value of `field`.

    If a label names the field, only that date is returned.
    """
    pairs = [(plain(label), text) for row in above for label, text in _label_value_pairs(row)]
    named = [text for word, text in pairs if word in field.words - _BARE_DATE_LABELS]
    vague = [
        text for word, text in pairs if word in _BARE_DATE_LABELS or _SESSION_LABEL.search(word)
    ]
    texts = named[:1] or [_title(above), *vague]
    days = (day_in(t, year) if isinstance(t, str) else parse_date_text(t, year) for t in texts)
    return [day for day in days if isinstance(day, date)]


def _is_signature_row(row: Sequence[Any]) -> bool:
    """Whether the row is the one below a table in which people sign and date it."""
    first = next((cell for cell in row if cell not in ("", None)), "")
    return isinstance(first, str) and bool(_LABEL.match(first.strip()))


def _is_by_election_roster(match: RegisterMatch, title: str) -> bool:
    """Whether the title or a heading (补选时间) marks a roster of by-elected deputies."""
    began = match.headings.get("started_on")
    texts = (title, began.text if began else "")
    return match.kind.field("started_on") is not None and any(map(_BY_ELECTED.search, texts))


def home_of_sheet(match: RegisterMatch, place: TableRegion) -> dict[str, str]:
    """Return {field: name} for the deputies' home that the tab and top rows name, else {}."""
    fields = [field.name for field in _unassigned_fields(match) if field.kind is Kind.HOME]
    values = [cell for row in place.sheet.rows[:TITLE_ROWS] for cell in row if cell]
    named = {
        cell
        for cell in values
        if place.tab and isinstance(cell, str) and _A_HOME.fullmatch(cell.removeprefix(place.tab))
    }
    return dict.fromkeys(fields, min(named)) if len(fields) == len(named) == 1 else {}


def parse_text_above(
    match: RegisterMatch, above: Sequence[Sequence[Any]], tab: str, workbook: WorkbookContext
) -> dict[str, Any]:
    """Return the values that the title, tab and labels above a table give unmapped fields.

    `_month` is added if they name the month of the rows' dates.
    """
    values = dict(parse_labelled_values(match, above, workbook))
    title = _title(above)
    day = match.kind.day
    if day and day not in match.columns and day not in values:
        dated = _without_closing_date(match, title)
        if when := day_in(dated, workbook.year) or date_from_tab(tab, workbook.year):
            values[day] = when
    elif day in match.columns and (
        month := default_month(remove_spaces(tab), title, workbook.year)
    ):
        values["_month"] = month
    values |= {
        name: value
        for name, value in parse_dates_above(match, above, workbook)
        if name not in values
    }
    values = dict(_deadlines_above(match, above)) | values
    values |= village_in(match, f"{title} {tab}", workbook) or village_in(
        match, workbook.called, workbook
    )
    person = _person_from_tab(match, remove_spaces(tab)) or _person_from_tab(
        match, _AFTER_DEPUTY_NAME.sub("", title)
    )
    values |= person or _person_from_tab(match, _deputy_in_title(title, workbook))
    values = add_title_values(values, match, title, workbook.town)
    bare = title.split(" ", maxsplit=1)[0].removeprefix(workbook.town)
    for text in (f"{title} {tab}", tab, bare, fallback_name(title, tab, workbook.called)):
        values = exact_choice_in(match.kind, text, {*match.columns, *values}) | values
    values = state_from_tab(match.kind, tab) | values
    last = next((str(value) for row in reversed(above) for value in row if value), "")
    if _NUMBERED.match(remove_spaces(last)):  # 二、群众实用技术培训 over a table of its own
        values = fuzzy_choice_in(match.kind, _NUMBERED.sub("", remove_spaces(last))) | values
    steps = {step.field for step in BY_CODE[match.kind.code].import_hints.steps}
    return {n: value for n, value in values.items() if n not in match.columns or n in steps}


def _without_closing_date(match: RegisterMatch, title: str) -> str:
    """Return the title without its trailing date, for a table of replies to suggestions.

    That date is when the table was made, not when the suggestions were received.
    """
    if match.kind.slug != "suggestions" or _OUTCOMES.isdisjoint(match.columns):
        return title
    words, _, last = title.rpartition(" ")
    written = dates.read_text(last.strip("（）()"))
    return words if words and written.days and not written.rest else title


def _deadlines_above(
    match: RegisterMatch, above: Sequence[Sequence[Any]]
) -> Iterator[tuple[str, Any]]:
    texts = [remove_spaces(cell) for row in above for cell in row if isinstance(cell, str)]
    term = next(filter(None, map(find_reply_period, texts)), None)
    due = [f.name for f in _unassigned_fields(match) if f.kind is Kind.DATE and is_due(f.heading)]
    if term and len(due) == 1:
        yield due[0], term


def parse_dates_above(
    match: RegisterMatch, above: Sequence[Sequence[Any]], workbook: WorkbookContext
) -> Iterator[tuple[str, Any]]:
    """Yield (field, date) for steps dated above the table: 1月22日统一交办."""
    texts = [cell for row in above for cell in row if isinstance(cell, str)]
    days = [field for field in _unassigned_fields(match) if field.kind is Kind.DATE]
    for clause in (part for text in texts for part in clauses_of(_BRACKETED.sub("", text))):
        for question, answer in clause.answers:
            labels = {plain(question), formalize_heading(plain(question))}
            field = next((field for field in days if labels & field.words), None)
            if field is not None and (day := parse_date_text(answer, workbook.year)) is not None:
                yield field.name, day


def parse_labelled_values(
    match: RegisterMatch, above: Sequence[Sequence[Any]], workbook: WorkbookContext
) -> Iterator[tuple[str, Any]]:
    """Yield (field, value) for labels above a table: 发放时间：2025年1月10日, not 填报时间."""
    days = []  # 开会日期 over who was paid for it
    named: set[str] = set()
    for row in above:
        pairs = list(_label_value_pairs(row))
        signed = any(plain(label) == "单位" for label, _ in pairs)
        for label, text in pairs:
            word = plain(label)
            if _DOCUMENT_LABEL.search(word) or (signed and word in _BARE_DATE_LABELS):
                continue
            field = next((f for f in _unassigned_fields(match) if word in f.words), None)
            field = field or _roll_event_field(match, text)
            field = field or _step_with_column(match, word)
            if (
                field is not None
                and (value := _parse_value(field, label, text, workbook.year)) is not None
            ):
                # 票决时间 or 日期 beside 征集时间 is not the day of collection.
                if field.kind is not Kind.DATE or field.name not in named:
                    yield field.name, value
                if word in field.called:
                    named |= {field.name}
            elif field is None and _DATE_LABEL.search(word) and not is_due(word):
                day = parse_date_text(text, workbook.year)
                if day is not None:
                    days.append(day)
    day_field = next((f for f in _unassigned_fields(match) if f.name == match.kind.day), None)
    if day_field is not None and day_field.name not in named and len(days) == 1:
        yield day_field.name, days[0]


def _step_with_column(match: RegisterMatch, word: str) -> ImportField | None:
    """Return the date field of the handling step that a label (交办时间) names, or None.

    The field may also have a column, of cells such as 已交办.
    """
    steps = (match.kind.field(step.field) for step in BY_CODE[match.kind.code].import_hints.steps)
    return next((f for f in steps if f and word in f.words - _BARE_DATE_LABELS), None)


def _roll_event_field(match: RegisterMatch, text: Any) -> ImportField | None:
    """Return the event-title field if an attendance list's label names an event, else None.

    The label itself may be anything: 事由：七次会议.
    """
    is_event = (
        BY_CODE[match.kind.code].is_roll and isinstance(text, str) and _EVENT_WORD.search(text)
    )
    return (
        next((f for f in _unassigned_fields(match) if f.name == "event__title"), None)
        if is_event
        else None
    )


def before_labels(text: str) -> str:
    """Return the text before the first label with a colon (填报单位：), or all of it."""
    first = _LABEL.search(text)
    return text[: first.start()].strip().rstrip("（(") if first else text


def _label_value_pairs(row: Sequence[Any]) -> Iterator[tuple[str, Any]]:
    """Yield a row's (label, value) pairs, written in one cell or in two adjacent ones."""
    filled = [value for value in row if value not in ("", None)]
    for at, value in enumerate(filled):
        if not isinstance(value, str) or _NOTE_PREFIX.match(value.strip()):
            continue
        labels = list(_LABEL.finditer(value))
        for i, label in enumerate(labels):
            end = labels[i + 1].start() if i + 1 < len(labels) else len(value)
            text: Any = value[label.end() : end].strip(" \u3000；;，,")
            text = (
                text.rstrip("）)") if _OPENING_BRACKETS.isdisjoint(text) else text
            )  # （组长：赵有田）
            if not text and i + 1 == len(labels) and at + 1 < len(filled):
                text = filled[at + 1]
            if text not in ("", None):
                yield label[1], text


def _unassigned_fields(match: RegisterMatch) -> Iterator[ImportField]:
    return (field for field in match.kind.inferable if field.name not in match.columns)


def _parse_value(field: ImportField, label: str, text: Any, year: int) -> Any:
    if field.kind in _DATES:
        return parse_date_text(text, year)
    if field.kind is Kind.MONEY and isinstance(text, str):
        text = _RATE_WORDS.sub("", text)  # 标准：每人每天80元
    reading = cells.cell_parser_for(field, label)(text)
    return None if reading.flaw else reading.value


def _title(above: Sequence[Sequence[Any]]) -> str:
    """Return the text above a table without filled-in labels and notes."""
    texts = [text for row in above for text in _texts_without_filing_date(row)]
    words = [t for t in texts if not is_fill_in(t) and not _NOTE_PREFIX.match(t.strip())]
    named = (_ROLL_TITLE.search, ROLL_WITH_EVENT.match)
    titles = (t for t in words if not _LABEL.search(t) or any(is_one(t) for is_one in named))
    return " ".join(map(remove_spaces, titles))


def _texts_without_filing_date(row: Sequence[Any]) -> Iterator[str]:
    """Yield the row's texts except the date in 报送日期 | 2025 年 11 月 18 日."""
    label = ""
    for value in row:
        if not isinstance(value, str) or not value.strip():
            continue
        if not (_DOCUMENT_LABEL.search(label) and _DATE_LABEL.search(label) and is_date(value)):
            yield value
        label = plain(value)


def village_in(match: RegisterMatch, text: str, workbook: WorkbookContext) -> dict[str, Any]:
    """Return {field: village} if the text names one village and no column has it, else {}."""
    fields = [field.name for field in _unassigned_fields(match) if field.kind is Kind.VILLAGE]
    words = text.split()
    named = [
        village
        for village in workbook.villages
        if village in text or _VILLAGE.sub("", village) in words
    ]
    return {fields[0]: named[0]} if len(fields) == 1 and len(named) == 1 else {}


def _person_from_tab(match: RegisterMatch, tab: str) -> dict[str, Any]:
    """Return {field: name} if the tab is a person's name and no column has one, else {}."""
    fields = [field.name for field in _unassigned_fields(match) if field.kind is Kind.PERSON]
    name = (
        read_name(tab)
        if fields and not registers_mentioned_in(with_standard_synonyms(tab))
        else None
    )
    return {fields[0]: name} if name and len(fields) == 1 and may_be_a_name(name.text) else {}


def _deputy_in_title(title: str, workbook: WorkbookContext) -> str:
    """Return the name of the deputy whom a table's title names, or ""."""
    bare = remove_spaces(title).removeprefix(workbook.town)
    village = next((name for name in workbook.villages if bare.startswith(name)), "")
    bare = bare.removeprefix(village)
    named = _DEPUTY_IN_TITLE.match(bare)
    if named:
        return named[1]
    return _AFTER_DEPUTY_NAME.sub("", bare) if village else ""
