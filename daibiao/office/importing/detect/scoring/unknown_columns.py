"""Assigns columns with unknown headings to free fields, by their cells and characters."""

import re

from daibiao.core.registers.columns import Kind
from daibiao.lib.date_tokens import DAY_WITHOUT_YEAR
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.detect.scoring.due_dates import (
    assign_months,
    fix_due_and_done,
)
from daibiao.office.importing.detect.scoring.heading_claims import is_opposite_date
from daibiao.office.importing.detect.scoring.longest_text import (
    is_date_or_equipment,
    is_mostly_unique,
    longest_text_columns,
    subject_candidates,
)
from daibiao.office.importing.detect.scoring.misplaced_columns import (
    Cells,
    best_fitting_choice,
    fits_ignoring_pending,
    reassign_misplaced,
    second_units,
)
from daibiao.office.importing.detect.scoring.name_columns import (
    PLACES,
    assign_people,
    assign_places,
)
from daibiao.office.importing.detect.scoring.text_columns import (
    assign_remark,
    assign_step_dates,
    assign_submission_date,
    assign_texts,
    assign_yes_no,
    is_date_column,
    reassign_subject,
    shares_character,
)
from daibiao.office.importing.detect.scoring.vague_headings import (
    find_misnamed_columns,
    has_exact_choice_words,
)
from daibiao.office.importing.layouts.columns.match import (
    NAMED_BELOW,
    PERIOD_HEADING,
    RegisterMatch,
)
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.clerical_columns import is_needless
from daibiao.office.parsing.headings import ColumnHeading, is_auxiliary_heading
from daibiao.office.parsing.schemas import (
    REMARK,
    SEQ,
    ImportField,
    all_known_headings,
    date_fields_named,
    fields_named,
)
from daibiao.office.parsing.similarity import is_due, same_head_similarity
from daibiao.records.catalogue import BY_CODE

MIN_SIMILARITY = 0.5  # share of characters that two headings have in common
TIE_MARGIN = 0.1
MIN_GOOD_FIT = 0.9
MIN_CERTAIN_FIT = 0.95
MIN_WORD_LENGTH = 3
MAX_VARIETY_RATIO = 1.5
MIN_CELLS = 4  # cells; fewer prove nothing
_DISTINCTIVE_KINDS = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES, Kind.YES_NO}) | frozenset(
    {Kind.MONEY, Kind.DATE, Kind.UNIT, Kind.NUMBER}
)
_END_OR_PLAN_WORD = re.compile(
    r"终止|离任|卸任|免职|离职|届满|计划|预计|拟|应|完|竣|结|截止|限|到期|下次|出生|生日"
)
_CLERICAL_WORD = re.compile(r"录入|登记|填|创建|更新|修改|提交|导出|打印|公示|反馈|回访|答复|报告")
_FILE_METADATA_WORD = re.compile(r"录入|创建|更新|修改|导出|打印")
_SERIAL_OR_TOTAL = re.compile(r"序号|顺序|^[合总小共]计$")
_DATE_IN_HEADING = lazy_re(DAY_WITHOUT_YEAR)


def guess_columns(match: RegisterMatch, cells: Cells) -> None:
    """Run every content-based pass that assigns unknown columns to free fields."""
    reassign_misplaced(match, cells)
    reassign_subject(match, cells)
    assign_submission_date(match, cells)
    noted = [h for h in match.rest if h.spellings[-1] in match.kind.noted]
    unknown = list(
        dict.fromkeys(
            [*_unrecognized_headings(match), *find_misnamed_columns(match, cells), *noted]
        )
    )
    assign_step_dates(match, cells, unknown)  # 4月3日销号 says when, and so that it is over
    _assign_choices(match, cells)
    assign_places(match, cells, _unrecognized_headings(match))
    _assign_by_similarity(match, cells)
    assign_yes_no(match, cells, _unrecognized_headings(match))
    _assign_money(match, cells)
    _assign_subject(match, cells)
    assign_people(match, cells, _unrecognized_headings(match))
    assign_months(match, cells, _unrecognized_headings(match))
    _assign_required(match, cells)
    fix_due_and_done(match, cells)
    assign_texts(match, cells, _unrecognized_headings(match))
    assign_remark(match, cells, _unrecognized_headings(match))


def _unrecognized_headings(match: RegisterMatch) -> list[ColumnHeading]:
    """Return unknown headings that name no field at all: 登记时间 is never a visit's date."""
    fields = match.kind.fields
    named = (
        h for h in match.unknown_headings if not _DATE_IN_HEADING.search(h.text)
    )  # 六次会议7月10日
    unassigned = (h for h in named if not PERIOD_HEADING.search(h.spellings[-1]))
    return [h for h in unassigned if not any(h.spellings[-1] in f.words for f in fields)]


def _assign_choices(match: RegisterMatch, cells: Cells) -> None:
    """Map unknown columns to the choice fields whose options their cells hold.

    If several columns hold one field's options, they form a cross table and are left alone.
    """
    units = [field for field in match.open if field.kind is Kind.UNIT]
    # the column with more distinct choices goes first: 属何情况 (4) before 会别 (2)
    unknown = sorted(
        _unrecognized_headings(match), key=lambda h: -_count_choices(match, cells[h.column])
    )
    for heading in [*unknown, *second_units(match), *find_misnamed_columns(match, cells)]:
        sample = cells[heading.column]
        texts = sample.texts
        if (
            len(units) == 1
            and len(texts.cells) >= MIN_CELLS
            and sample.fit(units[0]) >= MIN_CERTAIN_FIT
        ):
            match.find(units.pop(), heading)  # 归谁管 names who, not by which way
            continue
        few = len(texts.cells) < max(
            MIN_CELLS, 0.9 * len(sample.cells)
        ) and not has_exact_choice_words(match, sample)
        if heading.text == NAMED_BELOW:  # the headings of a transposed table
            continue
        if few or is_mostly_unique(texts) or _is_only_yes_no(texts):
            continue
        choices = [field for field in match.open if field.kind in (Kind.CHOICE, Kind.CHOICES)]
        fitting = [field for field in choices if texts.loose_fit(field) >= MIN_CERTAIN_FIT]
        if not fitting and (likely := best_fitting_choice(texts, choices)) is not None:
            fitting = [likely]
        others = [cells[h.column] for h in match.rest if h is not heading]
        # 果农 and 驾驶员 under 做什么的 are kinds of deputies, too, but nobody chose among so many
        others = [
            o
            for o in others
            if o.cells and len({*o.cells}) <= MAX_VARIETY_RATIO * len({*sample.cells})
        ]
        others = [
            o
            for o in others
            if not 0 < _count_choices(match, o) * 2 <= _count_choices(match, sample)
        ]
        if len(fitting) == 1 and not any(o.fit(fitting[0]) > 0.7 for o in others):
            match.find(fitting[0], heading)


def _count_choices(match: RegisterMatch, sample: ColumnSample) -> int:
    """Return how many options of its best-fitting unmapped choice field a column holds.

    Returns 0 for a column of names or without repeats.
    """
    words = {*sample.texts.cells} if sample.repeats and not sample.names_people else ()
    choices = (field.choices for field in match.open if field.kind is Kind.CHOICE)
    return max(
        (len({match_choice_codes(name, word) for word in words} - {()}) for name in choices),
        default=0,
    )


def _is_only_yes_no(texts: ColumnSample) -> bool:
    """Whether every cell is a short yes or no, which would fit many choice fields."""
    return all(
        len(cell) < MIN_WORD_LENGTH and parse_yes_no(cell) is not None for cell in texts.cells
    )


def _assign_by_similarity(match: RegisterMatch, cells: Cells) -> None:
    """Assign names, dates, amounts and ticks to the free field with the most similar heading.
    出面代表 matches 参与代表.

    A tie between fields or columns assigns nothing.
    """
    pairs = [
        (same_head_similarity(heading.spellings[-1], field.words), heading, field)
        for heading in _unrecognized_headings(match)
        if heading.column not in match.outbid
        for field in match.open
        if not (_counts_others(heading, field) or is_opposite_date(heading.spellings[-1], field))
        if field.kind not in (Kind.YES_NO, Kind.NUMBER) or shares_character(heading, field)
        if field.kind in (Kind.YES_NO, Kind.DATE, Kind.NUMBER) or not heading.text.endswith("状态")
        if field.kind in _DISTINCTIVE_KINDS and cells[heading.column].cells
        if fits_ignoring_pending(cells[heading.column], field)
    ]
    pairs = [pair for pair in pairs if pair[0] >= MIN_SIMILARITY]
    while pairs:
        best, heading, open_field = max(pairs, key=lambda pair: pair[0])
        rivals = [
            near
            for near, other, field in pairs
            if (other is heading) != (field is open_field) and near > best - TIE_MARGIN
        ]
        if not rivals:
            match.find(open_field, heading)
        pairs = [p for p in pairs if p[1] is not heading and (rivals or p[2] is not open_field)]


def _counts_others(heading: ColumnHeading, field: ImportField) -> bool:
    """Whether a heading counts something other than this number field, or is a serial or total."""
    word = heading.spellings[-1]
    people = word.endswith(("人", "人数", "人次")) and not field.of_people
    other_time = is_due(word) is not is_due(field.heading)  # 应来人数
    return field.kind is Kind.NUMBER and (people or other_time or _is_serial_or_total(word))


def _is_serial_or_total(word: str) -> bool:
    return _SERIAL_OR_TOTAL.search(word) is not None


def _assign_subject(match: RegisterMatch, cells: Cells) -> None:
    """Map a still unmapped, required title field to the likeliest column of varied text.

    A heading that is part of the register's name wins: 建议 in a register of 代表建议.
    """
    title = next((f for f in match.open if f.name == BY_CODE[match.kind.code].title), None)
    if title is None or not title.required or title.kind not in (Kind.TEXT, Kind.ITEMS):
        return
    unassigned = [h for h in match.rest if not is_date_or_equipment(match, h)]
    candidates = [h for h in unassigned if _looks_like_subject(h, cells[h.column])]
    named_like_register = [
        h for h in candidates if any(h.spellings[-1] in name for name in match.kind.titles)
    ]
    others = [field for field in match.kind.fields if field is not title]
    candidates = [h for h in candidates if not any(h.spellings[-1] in f.words for f in others)]
    has_free_heading = any(_may_assign(match, heading, title) for heading in candidates)
    chosen = named_like_register or (
        [] if has_free_heading else longest_text_columns(candidates, cells)
    )
    if len(chosen) == 1:
        match.find(title, chosen[0])


def _looks_like_subject(heading: ColumnHeading, sample: ColumnSample) -> bool:
    """Whether the cells are mostly distinct texts other than people, villages or remarks."""
    word = heading.spellings[-1]
    if (
        word in REMARK | SEQ
        or is_needless(word)
        or is_auxiliary_heading(word)
        or not sample.has_chinese
    ):
        return False
    different = len(set(sample.cells)) * 3 >= len(sample.cells) * 2
    villages = sum(bool(PLACES[Kind.VILLAGE].fullmatch(str(cell).strip())) for cell in sample.cells)
    return different and villages * 2 < len(sample.cells) and not sample.names_people


def _assign_required(match: RegisterMatch, cells: Cells) -> None:
    """Map each unmapped required field, and the row's date, to the one column that fits it.

    If only one date field is unmapped and it is optional, it is mapped too, but only to a similar
    heading.
    """
    missing = match.open
    dates = [field for field in missing if field.kind is Kind.DATE]
    needed = [field for field in missing if field.required or field.name == match.kind.day]
    for field in dict.fromkeys(needed + (dates if len(dates) == 1 else [])):
        fitting = [
            h
            for h in match.rest
            if _may_assign(match, h, field)
            and (field in needed or _is_akin_date(h, field))
            and not (field.kind is Kind.DATE and h.spellings[-1] in match.kind.noted)
            and not _DATE_IN_HEADING.search(h.text)
            and cells[h.column].cells
            and (
                cells[h.column].fit(field) >= MIN_GOOD_FIT
                or is_date_column(h, field, cells[h.column])
            )
            and not (
                field.kind is Kind.PERSON and cells[h.column].looks_like_choice
            )  # 验收过 is nobody
        ]
        if field.kind in (Kind.TEXT, Kind.ITEMS):
            fitting = subject_candidates(fitting, cells)
        if len(fitting) == 1:
            match.find(field, fitting[0])


def _is_akin_date(heading: ColumnHeading, field: ImportField) -> bool:
    """Whether a date heading shares a character with the field's names, 时间 and 日期 aside.

    For example 最晚哪天改完 and 整改时限.
    """
    characters = set(heading.spellings[-1]) - set("时间日期")
    return any(characters & set(word) for word in field.words)


def _may_assign(match: RegisterMatch, heading: ColumnHeading, field: ImportField) -> bool:
    """Whether a column's heading allows guessing it as `field` from its cells.

    It does if it is unknown, or known to this register but left unmapped because its cells did not
    fit. A date heading keeps the meaning it has in other registers, as does 户名 where nothing else
    names the row's subject.
    """
    word = heading.spellings[-1]
    if PERIOD_HEADING.search(word) or (field.kind is Kind.DATE and is_auxiliary_heading(word)):
        return False
    if field.kind is Kind.TEXT and is_date_or_equipment(match, heading):
        return False
    # 计划完工 is no day on which a matter came up
    if (
        field.kind is Kind.DATE
        and field.name != match.kind.day
        and _FILE_METADATA_WORD.search(word)
    ):
        return False
    ends = set(_END_OR_PLAN_WORD.findall(word)) if field.kind is Kind.DATE else set()
    if ends and not any(ending in synonym for ending in ends for synonym in field.words):
        return False
    if any(word in other.words for other in match.kind.fields):
        return field.kind is Kind.TEXT
    # 组织日期 is the day of an activity, and so that of an inspection; 实施日期 is that of any line
    own_day = field.name == match.kind.day and field.required and not _CLERICAL_WORD.search(word)
    if field.required and field.kind is not Kind.DATE:
        own_day = fields_named(word) & {other.name for other in match.open} == {field.name}
    return (
        not (word in all_known_headings() or is_needless(word))
        or own_day
        or date_fields_named(word) == {field.name}
    )


def _assign_money(match: RegisterMatch, cells: Cells) -> None:
    """Map an unknown money column (投入（万元）) to a money field, if there is one of each."""
    wanted = [f for f in match.open if f.kind is Kind.MONEY and f.name != "balance"]
    sums = [
        h
        for h in _unrecognized_headings(match)
        if "元" in h.unit and not is_auxiliary_heading(h.spellings[-1])
    ]
    if len(wanted) == len(sums) == 1 and cells[sums[0].column].fit(wanted[0]) >= MIN_CERTAIN_FIT:
        match.find(wanted[0], sums[0])
