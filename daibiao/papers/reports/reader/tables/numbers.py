"""Find the statistic behind each number in a report's tables, from its row and column headings.

上滩村 under 接待选民（人次） asks what 上滩村接待选民XX人次 asks, so that no word is passed over.
"""

import re
from bisect import bisect
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from operator import attrgetter

from daibiao.figures.codes import figure_of, is_of_stocks, require_figure
from daibiao.figures.comparisons import AGAINST, MORE
from daibiao.figures.label_classifier import FIRST_IN_PARAGRAPH
from daibiao.figures.register_queries.roster import parse_age_range
from daibiao.figures.subperiods import YEAR_TO_DATE
from daibiao.papers.reports.reader.binding import NumberBinding, link_to
from daibiao.papers.reports.reader.label_counts import (
    LIKELY_PROBABILITY,
    BlankContext,
    likely_labels,
    links_of_label,
)
from daibiao.papers.reports.reader.paragraphs import ScopedParagraph
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.setting import CountedYears, TownSetting
from daibiao.papers.reports.reader.tables.column_sums import SUBTOTAL, adds_up, column_sums
from daibiao.papers.reports.reader.tables.cross_cells import read_cross_cell
from daibiao.papers.reports.reader.tables.form_cells import (
    CellKind,
    FormSlot,
    form_cells,
    names_total,
)
from daibiao.papers.reports.reader.tables.headings import (
    MEASURES,
    figure_for_headings,
    is_informative,
    names_other_time,
    names_share,
    names_whole_year,
    nouns_in,
)
from daibiao.papers.reports.reader.tables.labels import (
    NIL_MARKS,
    is_among_numbers,
    labelled_numbers,
    with_full_name,
)
from daibiao.papers.reports.reader.tables.time_headings import (
    HeadingTime,
    lacks_quarter,
    period_of_form,
    split_time,
)
from daibiao.text.prose.cells import (
    PLAIN_NUMBER,
    Cell,
    caption_of,
    is_number,
    lines_above_table,
    tables_in,
    with_tabs,
)
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Names, Role, words_of
from daibiao.text.prose.outline import is_several_years
from daibiao.text.prose.quantities.slots import Slot

_IN_WAN = re.compile("^万元$|(?<=[（(])万元(?=[）)])")
_UNIT_IN_BRACKETS = re.compile("[（(]([^（()）]{1,4})[）)]")
_MIN_CERTAIN_YUAN = 1000
_REVIEW_MARK = "【待核】"  # a draft has it behind the numbers that nobody has confirmed

_SUM = re.compile(r"(?:合\s*计|总\s*计)")
# The classifier passes these words over, and offers the deputies who hold a seat.
_OF_AN_ELECTION = re.compile("[名差缺]额|候选")
_REST = ("其他", "其它", "其余")
_MONTHS = re.compile(r"(?P<figure>[^@+]+)@in=(?P<first>\d+)(?:-(?P<last>\d+))?")
_A_YEAR = list(range(1, 13))
MIN_ADDENDS = 2
SumCell = tuple[int, str]  # offset and text

_SIGNS = frozenset("+-＋－−")  # before what changed since last year
_A_CHANGE = re.compile("^[+＋↑↓▲▼]|持平")
_COMPARED = "这是去年比出来的，请按今年的数改写"
_NOT_OF_THE_TERM = "这一格说的是其中一年，统计期间是几年合计"
_NOT_OF_THE_PERIOD = "这一格说的时间与统计期间不合（请在上方改），或者台账里分不出这段时间的数"
_ONLY_NEW_MATTERS = "候选数只数这段时间收到的；以前收到、这段时间才办的不在内"
_STEPS_OF_MATTERS = frozenset(
    {
        *(f"suggestions.{step}" for step in ("assigned", "replied", "concluded")),
        *(f"opinions.{step}" for step in ("closed", "concluded", "told_back")),
    }
)
_OF_ANOTHER_REGISTER = "这一格的标题几本台账里都有，请看数的是哪一本"
_A_SUM = "上面各行填好以后，这一格自动加出"
_NOT_OF_THE_YEAR = "这张表说的不是全镇全年做了多少"


# The units of a table: in each cell (30人次, 90%), or stated once as 万元.


def measured_cells(text: str, slots: Sequence[Slot]) -> Iterator[Slot]:
    """Yield the numbers and blanks that fill a body cell together with their unit: 30人次."""
    counts = (slot for slot in slots if not parse_age_range(slot.text))  # 36-55岁 is a heading
    by_span = {(slot.start, slot.text): slot for slot in counts if PLAIN_NUMBER.match(slot.text)}
    for heads, *rows in tables_in(text):
        if any((head.start, head.text) in by_span for head in heads):
            continue
        cells = (pair for row in rows for pair in zip(heads[1:], row[1:], strict=False))
        filled = [(head, at) for head, cell in cells if (at := (cell.start, cell.text)) in by_span]
        yield from (by_span[at] for _, at in filled)


def without_measures(text: str, slots: Iterable[Slot]) -> str:
    """Return the text with the units of these numbers replaced by spaces, keeping offsets."""
    signs = list(text)
    for slot in slots:
        if number := PLAIN_NUMBER.match(slot.text):
            signs[slot.start : slot.end] = number[0].ljust(len(slot.text))
    return "".join(signs)


def unit_heading(slot: Slot) -> str:
    return f"（{slot.unit.lstrip('余多万')}）"


def in_yuan(label: str) -> str:
    return _IN_WAN.sub("元", label)


def apply_money_scale(
    binding: NumberBinding, labels: Sequence[str], text_above: str
) -> NumberBinding:
    """Return a money cell scaled by 10,000 (万) if the table says so.

    A small amount in a table that states no unit is made uncertain.
    """
    figure = figure_of(binding.figure or "")
    if figure is None or figure.unit != "元":
        return binding
    unit_text = next((words for words in ("\n".join(labels), text_above) if "元" in words), "")
    if "万元" in unit_text:
        return replace(binding, per="万")
    value = binding.slot.value
    if not unit_text and isinstance(value, int | float) and value < _MIN_CERTAIN_YUAN:
        why = "表里没有写是元还是万元，请核对"
        return binding.rejected(why)
    return binding


# Total rows (合计): the sum of the rows above, or the whole town's or year's number.


def total_row_figures(
    rows: Sequence[Sequence[SumCell]], figures_above: Mapping[int, str]
) -> Iterator[tuple[int, str]]:
    """Yield (offset, statistic code) for the cells of a table's final total (合计) row.

    With a row for "others" (其他单位) the total is the unfiltered statistic, otherwise the sum of
    the rows.
    """
    if not rows or not rows[-1] or not _SUM.fullmatch(rows[-1][0][1]):
        return
    above = rows[1:-1]
    has_rest = any(row and row[0][1].startswith(_REST) for row in above)
    named = [row for row in above if row and not row[0][1].startswith(_REST)]
    for column, (start, _) in enumerate(rows[-1]):
        codes = [figures_above.get(row[column][0], "") for row in named if column < len(row)]
        if column == 0 or len(codes) < MIN_ADDENDS or not all("@" in code for code in codes):
            continue
        filters = {code.rpartition("=")[0] for code in codes}  # opinions.received@home
        base = min(codes).partition("@")[0]
        code = base if has_rest else "+".join(codes)
        if len(filters) == 1 and len(set(codes)) == len(codes) and figure_of(code):
            yield start, code


def total_column_figures(
    rows: Sequence[Sequence[SumCell]], figures: Mapping[int, str]
) -> Iterator[tuple[int, str]]:
    """Yield (offset, the year's statistic code) for each total cell in a row of twelve months."""
    column = next((at for at, (_, head) in enumerate(rows[0]) if at and _SUM.fullmatch(head)), 0)
    if not column:
        return
    for row in rows[1:]:
        parts = [*filter(None, (_MONTHS.fullmatch(figures.get(start, "")) for start, _ in row))]
        months = [
            month
            for part in parts
            for month in range(int(part["first"]), int(part["last"] or part["first"]) + 1)
        ]
        if column < len(row) and months == _A_YEAR and len({part["figure"] for part in parts}) == 1:
            yield row[column][0], parts[0]["figure"]


# Binding the cells.


@dataclass(frozen=True)
class _TableTitle:
    """The line over a table, and the noun and measure word that say what it counts."""

    caption: str
    subject: list[str]


@dataclass(frozen=True)
class _CellReading:
    """A cell's certain statistic code (`figure`), or else `why` it has none and `likely` codes."""

    figure: str = ""
    why: str = ""
    likely: tuple[str, ...] = ()

    def as_offers(self, why: str) -> _CellReading:
        """Return the reading with its statistic only suggested, for that reason."""
        return _CellReading(why=why, likely=(self.figure,) if self.figure else self.likely)


_NO_TITLE = _TableTitle("", [])


def with_cells(
    text: str,
    from_prose: Sequence[NumberBinding],
    paragraphs: Sequence[ScopedParagraph],
    town: TownSetting,
) -> list[NumberBinding]:
    """Return the numbers read as prose, merged with those read from table cells, which prevail."""
    bare = text.replace(_REVIEW_MARK, " " * len(_REVIEW_MARK))
    cells = _compared_cells(bare, [binding.slot for binding in from_prose], paragraphs, town)
    return [*{binding.slot.start: binding for binding in (*from_prose, *cells)}.values()]


def _compared_cells(
    text: str, slots: Sequence[Slot], paragraphs: Sequence[ScopedParagraph], town: TownSetting
) -> Iterator[NumberBinding]:
    """Yield each table cell that is just a number, with or without a unit, and its statistic.

    A comparison with last year gets this year's cell in the same row as its `compared_slot`.
    """
    tabbed = with_tabs(text)
    cells = _without_guessed_sums(_cell_bindings(tabbed, slots, paragraphs, town), tabbed)
    bindings = [*cells] if "\t" in tabbed else []
    slots_by_row = {
        (text.count("\n", 0, binding.slot.start), binding.figure): binding.slot
        for binding in bindings
    }
    for binding in bindings:
        figure, _, other = (binding.figure or "").partition(AGAINST)
        row = text.count("\n", 0, binding.slot.start)
        yield replace(binding, compared_slot=slots_by_row.get((row, figure))) if other else binding


def _cell_bindings(
    text: str, slots: Sequence[Slot], paragraphs: Sequence[ScopedParagraph], town: TownSetting
) -> Iterator[NumberBinding]:
    names, frame, has_period = town.names, town.frame, not lacks_quarter(text, town.frame)
    measured = {slot.start: slot for slot in measured_cells(text, slots)}
    text = without_measures(text, measured.values())
    taken, time_words = {slot.start for slot in slots} - {*measured}, _time_words(text)
    all_cells = {entry.start: entry for cells in form_cells(text) for entry in cells}
    blanks = {start: entry for start, entry in all_cells.items() if entry.is_blank}
    card_names = {start: entry.card_name for start, entry in all_cells.items()}
    for rows in tables_in(text):
        selection = _selection_at(text, rows[0][-1].start, paragraphs, town)
        title = _TableTitle(caption_of(text, rows), _table_subject(text, rows))
        text_above, read = lines_above_table(text, rows), dict[int, _CellReading]()
        numbers = [
            pair for pair in _labelled(rows, blanks, names) if taken.isdisjoint(pair[0].places)
        ]
        for cell, labels in () if selection.names else numbers:
            untimed, time = split_time(labels, frame)
            read_labels = [time_words.get(label, in_yuan(label)) for label in untimed]
            read_labels += [unit_heading(measured[cell.start])] if cell.start in measured else []
            blank = blanks.get(cell.start)
            about = _NO_TITLE if blank and not blank.above else title  # a card's counts nothing
            why = (
                _why_no_count(blank, untimed, town)
                if time.is_countable and has_period
                else _NOT_OF_THE_PERIOD
            )
            readings = _under_name(card_names.get(cell.start), read_labels, town)
            own = _CellReading(why=why) if why else _read_headings(readings, about, time, town)
            read[cell.start] = own.as_offers(_NOT_OF_THE_YEAR) if selection.doubt else own
        figures = _with_totals(rows, {start: result.figure for start, result in read.items()})
        for cell, labels in numbers:
            figure = figures.get(cell.start, "")
            reading = read.get(cell.start, _CellReading(why=_NOT_OF_THE_YEAR))
            if cell.text in NIL_MARKS and not (figure or is_among_numbers(cell, rows)):
                continue
            binding = _cell_binding(cell, (figure, "" if figure else reading.why))
            named, *_ = _under_name(card_names.get(cell.start), labels, town)
            binding = _for_its_rows(binding, named, selection, town, text.partition("\n")[0])
            binding = _with_first_offers(binding, reading.likely, town)
            yield (
                replace(binding, slot=measured[cell.start])
                if cell.start in measured
                else apply_money_scale(binding, labels, text_above)
            )


def _without_guessed_sums(bindings: Iterable[NumberBinding], text: str) -> Iterator[NumberBinding]:
    """Yield the numbers, removing the suggested statistics of blanks that sum the rows above."""
    sums = {
        cell.start
        for cell, _ in column_sums(text)
        if cell.is_blank and adds_up(cell.above) and (cell.is_total or SUBTOTAL in cell.beside)
    }
    for binding in bindings:
        is_guessed = binding.slot.start in sums and not binding.figure
        yield replace(binding, offers=(), is_likely=False, why=_A_SUM) if is_guessed else binding


def _read_headings(
    readings: list[list[str]], title: _TableTitle, time: HeadingTime, town: TownSetting
) -> _CellReading:
    """Return the statistic that a cell's headings name, or else the queries that they may mean."""
    code, why = _first_match(readings, title.subject, town.names)
    is_sum_of_rows = any(map(names_total, readings[0][:1]))
    queries = [] if is_sum_of_rows else read_cross_cell(readings[0], title.caption, town)
    if any(map(names_share, readings[0][-1:])):
        queries = [query for query in queries if require_figure(query.code).unit == "%"]
    if code and (not queries or any(_has_same_rows(code, query.code) for query in queries)):
        return _CellReading(*_in_its_time((code, why), time))
    # Under a title of suggestions, 道路交通 is not the category of opinions that has this name.
    why = why or _OF_ANOTHER_REGISTER
    is_settled = len(queries) == 1 and queries[0].is_exact
    # A later quarter's 已答复 may also mean the replies to earlier matters.
    if is_settled and (not town.frame.begins_late or is_of_stocks(queries[0].code)):
        return _CellReading(*_in_its_time((queries[0].code, ""), time))
    likely = (time.narrow(query.code) for query in queries)
    return _CellReading(why=why, likely=tuple(filter(None, likely)))


def _has_same_rows(code: str, other: str) -> bool:
    return require_figure(code).source.register is require_figure(other).source.register


def _with_first_offers(
    binding: NumberBinding, codes: Iterable[str], town: TownSetting
) -> NumberBinding:
    """Return the number with `codes`, under its record filters, as its first suggestions."""
    narrowed = (binding.selection.narrow(code, town) for code in codes)
    offers = [link_to(code) for code, left in narrowed if not left]
    if not offers or binding.figure:
        return binding
    ranked = tuple(dict.fromkeys((*offers, *binding.offers)))
    return replace(binding, offers=ranked, is_likely=not binding.selection.doubt)


def _lacks_earlier_matters(code: str, frame: CountedYears) -> bool:
    """Whether a statistic omits matters received before the period that the form may want.

    For a later quarter, 已答复 counts only replies to matters received in that quarter.
    """
    base, _, filters = code.partition("@")
    return frame.begins_late and base in _STEPS_OF_MATTERS and YEAR_TO_DATE not in filters


def _with_totals(rows: Sequence[list[Cell]], figures: dict[int, str]) -> dict[int, str]:
    """Return `figures` (cell offset → statistic code) with the total row and column added."""
    cells = [[(cell.start, cell.text) for cell in row] for row in rows]
    figures = figures | dict(total_column_figures(cells, figures))
    return figures | dict(total_row_figures(cells, figures))


def _in_its_time(match: tuple[str, str], time: HeadingTime) -> tuple[str, str]:
    code = time.narrow(match[0]) if match[0] else ""
    return code, _NOT_OF_THE_PERIOD if match[0] and not code else match[1]


def _selection_at(
    text: str, offset: int, paragraphs: Sequence[ScopedParagraph], town: TownSetting
) -> RowSelection:
    """Return the record filters at `offset`, flagged as guessed if the form's period is unclear."""
    above = paragraphs[: bisect(paragraphs, offset, key=attrgetter("start"))]
    selection = above[-1].selection if above else RowSelection(subject=town.owner)
    is_unclear = period_of_form(text).is_unclear and not town.frame.years
    return replace(selection, is_guessed=True) if is_unclear else selection


def _labelled(
    rows: Sequence[list[Cell]], blanks: Mapping[int, FormSlot], names: Names
) -> list[tuple[Cell, list[str]]]:
    """Return each number or blank cell of a table with its row labels and column headings."""
    labelled = dict(labelled_numbers(rows, names))
    for cell in (cell for row in rows for cell in row):
        if blank := blanks.get(cell.start):
            labelled[cell] = [*with_full_name([*blank.beside], blank.named_by, names), *blank.above]
    return sorted(labelled.items(), key=lambda pair: pair[0].start)


def _for_its_rows(
    binding: NumberBinding,
    labels: Sequence[str],
    selection: RowSelection,
    town: TownSetting,
    title: str,
) -> NumberBinding:
    """Return the cell with `selection` applied to its statistic, or else with suggestions."""
    if binding.why == _NOT_OF_THE_PERIOD:
        return binding
    if binding.figure:
        is_anothers = any(label in town.names for label in labels) or "全镇" in "".join(labels)
        own = replace(selection, subject=None) if is_anothers else selection
        code, left = own.narrow(binding.figure, town)
        binding = replace(binding, figure=code, offers=(link_to(code),), is_likely=True)
        if left or selection.is_guessed:
            why = f"这个数台账里分不出{left}的" if left else _NOT_OF_THE_YEAR
            return replace(binding.rejected(why), offers=() if left else binding.offers)
        is_partial = _lacks_earlier_matters(code, town.frame)
        return binding.rejected(_ONLY_NEW_MATTERS) if is_partial else binding
    headings = [
        label for label in labels if is_informative(label) and label not in town.names
    ] or labels
    units = [found for heading in headings for found in _UNIT_IN_BRACKETS.findall(heading)]
    words, unit = _UNIT_IN_BRACKETS.sub("", "".join(headings)), "".join(units[-1:])
    is_share = any(map(names_share, headings[-1:]))
    unit = "%" if is_share else unit  # 办结率 under 建议（件） is no number of 件
    guesses = likely_labels(words, unit, "", title, FIRST_IN_PARAGRAPH) if words else []
    untimed, time = split_time(labels, town.frame)
    guesses = [] if untimed == [SUBTOTAL] else guesses  # it does not say of what
    links = [links_of_label(label, BlankContext(words, unit)) for label, _ in guesses]
    codes = [time.narrow(link.operands[0].key) for own in links for link in own if not link.formula]
    narrowed = (selection.narrow(code, town) for code in codes if code)
    offers = tuple(link_to(code) for code, left in narrowed if not left)
    is_sure = bool(offers and links[0] and codes[0]) and guesses[0][1] >= LIKELY_PROBABILITY
    is_likely = is_sure and not selection.doubt and not any(map(names_other_time, labels))
    is_likely = is_likely and not any(map(_OF_AN_ELECTION.search, labels))
    return replace(binding, offers=offers, is_likely=is_likely, selection=selection)


def _under_name(card_name: str | None, labels: list[str], town: TownSetting) -> list[list[str]]:
    """Return a list of one item: the cell's labels, led by the name typed on its form.

    The name is left out if the whole paper is about that person, group or home, by which more
    statistics can be filtered.
    """
    if not card_name or card_name in labels:
        return [labels]
    name = f"代表{card_name}" if f"代表{card_name}" in town.names else card_name
    is_subject = any(named.value == town.subject_name for named in town.names.get(name, ()))
    return [labels] if is_subject else [[name, *labels]]


def _why_no_count(blank: FormSlot | None, labels: Sequence[str], town: TownSetting) -> str:
    frame = town.frame
    if frame.years and _names_part_of_term(labels):
        return _NOT_OF_THE_TERM
    if frame.months and names_whole_year(labels):
        return "这一格说的是全年，统计期间不是全年"
    if blank is None:
        return ""
    if blank.counts_nobody(has_subject=town.owner is not None):
        return "没有写名称，不填"
    if blank.kind is CellKind.NUMBER:
        return ""
    return "请填写日期" if blank.kind is CellKind.DATE else "请填写文字"


def _names_part_of_term(labels: Iterable[str]) -> bool:
    words = (word for label in labels for word in words_of(label, 0, len(label)))
    return any(word.role is Role.WHEN and not is_several_years(word) for word in words)


def _time_words(text: str) -> dict[str, str]:
    """Map headings that name the reported year (2026年度) to 本年, and the year before to 上年."""
    year = parse(text).reported_year() or 0
    return {
        f"{named_year}年{suffix}": words
        for named_year, words in ((year, "本年"), (year - 1, "上年"))
        for suffix in ("", "度", "完成", "完成数", "实际", "完成情况")
    }


def _table_subject(text: str, rows: Sequence[Sequence[Cell]]) -> list[str]:
    """Return the noun that a table counts, from its caption, and the headings' measure word."""
    things = nouns_in(caption_of(text, rows))
    if all(is_number(row[0].text) for row in rows[1:]):
        things = nouns_in(rows[0][0].text) or things  # 收到建议⇥已答复⇥已办结
    heads = "、".join(cell.text for cell in rows[0])
    measures = {unit for unit in MEASURES if re.search(f"{unit}数?(?:、|$|[)）])", heads)}
    return [*things[:1], *(measures if len(measures) == 1 else ())]


def _first_match(readings: list[list[str]], subject: list[str], names: Names) -> tuple[str, str]:
    matches = [_match(labels, subject, names) for labels in readings]
    return next((match for match in matches if match[0]), matches[0])


def _match(labels: list[str], subject: list[str], names: Names) -> tuple[str, str]:
    """Return (statistic code, "") or ("", reason) for a cell; retry with what the table counts."""
    match = figure_for_headings(labels, names)
    if subject and not match[0]:
        return _match_with_subject(labels, subject, names) or match
    return match


def _match_with_subject(
    labels: list[str], subject: list[str], names: Names
) -> tuple[str, str] | None:
    is_part = any(label.startswith("其中") for label in labels)
    match = ("", "") if is_part else figure_for_headings([*subject, *labels], names)
    return match if match[0] else None


def _cell_binding(cell: Cell, match: tuple[str, str]) -> NumberBinding:
    """Return a cell as a number with its statistic; `match` is (code, why there is none)."""
    comparison = match[0].partition(AGAINST)[2]
    words = (
        cell.text[1:]
        if comparison == MORE and cell.text[1:] and cell.text[:1] in _SIGNS
        else cell.text
    )
    words = "0" if words in NIL_MARKS else words
    is_plain = PLAIN_NUMBER.fullmatch(words)
    is_blank = is_plain is not None and not words[0].isdigit()
    slot = Slot(
        start=cell.start,
        end=cell.start + len(cell.text),
        text=cell.text,
        value=float(words) if is_plain and not is_blank else cell.text,
        approx=False,
        unit="",
        counted="",
        is_placeholder=is_blank,
        verb="",
    )
    why_not = _COMPARED if _A_CHANGE.search(cell.text) else "这一格的写法不是一个数"
    figure, why = match if is_plain else ("", why_not)
    return NumberBinding(slot=slot, figure=figure or None, why=why, is_cell=True)
