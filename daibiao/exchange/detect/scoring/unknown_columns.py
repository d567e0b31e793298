"""Headings that nobody knows: which open field their cells and their signs speak for."""

from __future__ import annotations

import re

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import NAMED_BELOW, PERIOD_HEADING, Match
from daibiao.exchange.detect.scoring.answers import assign_yes_no, shares_character
from daibiao.exchange.detect.scoring.claims import is_opposite_date
from daibiao.exchange.detect.scoring.dated_states import (
    assign_step_dates,
    assign_submission_date,
    is_date_column,
)
from daibiao.exchange.detect.scoring.group_counts import assign_composition
from daibiao.exchange.detect.scoring.grouped_sums import assign_grouped_sums
from daibiao.exchange.detect.scoring.longest_text import (
    is_date_or_equipment,
    is_mostly_unique,
    subject_candidates,
    wordiest,
)
from daibiao.exchange.detect.scoring.misplaced import (
    Cells,
    best_fitting_choice,
    fits_ignoring_pending,
    nearest_choice,
    reassign_misplaced,
    reassign_yes_no,
    second_units,
)
from daibiao.exchange.detect.scoring.name_columns import assign_people
from daibiao.exchange.detect.scoring.place_columns import PLACES, assign_places
from daibiao.exchange.detect.scoring.planned import assign_end_date, assign_months, fix_due_and_done
from daibiao.exchange.detect.scoring.remark_columns import assign_remark
from daibiao.exchange.detect.scoring.session_columns import assign_session_title
from daibiao.exchange.detect.scoring.subject import reassign_subject
from daibiao.exchange.detect.scoring.text_columns import assign_texts
from daibiao.exchange.detect.scoring.vague_headings import are_plain, misnamed
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.books import REMARK, SEQ, Field, days_named, fields_named, known
from daibiao.reading.choosing import choose, yes_no
from daibiao.reading.headings import Heading, is_furniture
from daibiao.reading.housekeeping import is_needless
from daibiao.reading.likeness import is_due, kinship
from daibiao.registers.columns import Kind

MIN_SIMILARITY = 0.5  # half of the signs of two headings are the same
TIE_MARGIN = 0.1
MIN_FIT = 0.6
MIN_GOOD_FIT = 0.9
MIN_CERTAIN_FIT = 0.95
MIN_WORD_LENGTH = 3
MAX_VARIETY_RATIO = 1.5
MIN_CELLS = 4  # cells; fewer prove nothing
_TELLING = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES, Kind.YES_NO}) | frozenset(
    {Kind.MONEY, Kind.DATE, Kind.UNIT, Kind.NUMBER}
)
_OF_AN_END = re.compile(
    r"终止|离任|卸任|免职|离职|届满|计划|预计|拟|应|完|竣|结|截止|限|到期|下次|出生|生日"
)
_OF_THE_PAPER = re.compile(r"录入|登记|填|创建|更新|修改|提交|导出|打印|公示|反馈|回访|答复|报告")
_OF_THE_FILE = re.compile(r"录入|创建|更新|修改|导出|打印")
MIN_SHARED_CHARACTERS = 3
# one of several times at which the same was done: no field is meant by it alone
_COUNTS_OTHERS = re.compile(r"序号|顺序|^[合总小共]计$")
_OF_A_DAY = re.compile(r"\d{1,2}[月./-]\d{1,2}")


def guess_columns(result: Match, cells: Cells) -> None:
    """Give open fields the unknown columns that speak for them alone."""
    reassign_misplaced(result, cells)
    reassign_subject(result, cells)
    assign_submission_date(result, cells)
    noted = [h for h in result.rest if h.spellings[-1] in result.kind.noted]
    strange = list(dict.fromkeys([*_nameless(result), *misnamed(result, cells), *noted]))
    assign_step_dates(result, cells, strange)  # 4月3日销号 says when, and so that it is over
    assign_composition(result, cells, strange)
    assign_session_title(result, cells, result.unknown_headings)
    _by_choices(result, cells)
    assign_places(result, cells, _nameless(result))
    _by_kinship(result, cells)
    _by_order(result, cells)
    assign_grouped_sums(result, cells)
    assign_yes_no(result, cells, _nameless(result))
    _by_money(result, cells)
    _by_subject(result, cells)
    reassign_yes_no(result, cells)
    assign_people(result, cells, _nameless(result))
    assign_months(result, cells, _nameless(result))
    assign_end_date(result, cells, [*_nameless(result), *misnamed(result, cells)])
    _needed(result, cells)
    fix_due_and_done(result, cells)
    assign_texts(result, cells, _nameless(result))
    assign_remark(result, cells, _nameless(result))


def _nameless(result: Match) -> list[Heading]:
    """Strangers that name no other field either: 登记时间 is never the day of a visit."""
    fields = result.kind.fields
    named = (h for h in result.unknown_headings if not _OF_A_DAY.search(h.text))  # 六次会议7月10日
    strangers = (h for h in named if not PERIOD_HEADING.search(h.spellings[-1]))
    return [h for h in strangers if not any(h.spellings[-1] in f.words for f in fields)]


def _by_order(result: Match, cells: Cells) -> None:
    """As many strange columns of days as open fields of days: a register has them in their order.

    办完 and 回告 after 转办 are when it was settled and when it was told.
    """
    days = [field for field in result.open if field.kind is Kind.DATE]
    nameless = [h for h in _nameless(result) if not _OF_THE_FILE.search(h.text)]
    strange = [h for h in nameless if cells[h.column].cells and _of_days(cells[h.column], days)]
    if not any(is_due(h.spellings[-1]) for h in strange):  # then the days that are due stay open
        days = [field for field in days if not any(map(is_due, field.words))]
    pairs = list(zip(days, strange, strict=False))
    if len(days) != len(strange) or not all(_of_one_time(*pair) for pair in pairs):
        return
    if len(days) > 1 or any(_shares_characters(*pair) for pair in pairs):
        for field, heading in pairs:
            result.find(field, heading)


def _shares_characters(field: Field, heading: Heading) -> bool:
    """Whether heading and field share enough signs: 书面报告落实情况 and 落实情况."""
    signs = set(heading.spellings[-1]) - set("时间日期")
    return any(len(signs & set(word)) >= MIN_SHARED_CHARACTERS for word in field.words)


def _of_one_time(field: Field, heading: Heading) -> bool:
    """Whether both are days on which something is due, or both days on which it was done."""
    return is_due(heading.spellings[-1]) is any(map(is_due, field.words))


def _of_days(own: Samples, days: list[Field]) -> bool:
    return bool(days) and own.fit(days[0]) >= MIN_CERTAIN_FIT


def _by_choices(result: Match, cells: Cells) -> None:
    """Give choices the strange columns whose cells hold their words.

    Where several columns hold them they are the columns of a matrix, not the field.
    """
    units = [field for field in result.open if field.kind is Kind.UNIT]
    # 属何情况 tells four kinds, 会别 two of them: the one that tells more chooses first
    strange = sorted(_nameless(result), key=lambda h: -_count_choices(result, cells[h.column]))
    for heading in [*strange, *second_units(result), *misnamed(result, cells)]:
        own = cells[heading.column]
        texts = own.texts
        if (
            len(units) == 1
            and len(texts.cells) >= MIN_CELLS
            and own.fit(units[0]) >= MIN_CERTAIN_FIT
        ):
            result.find(units.pop(), heading)  # 归谁管 names who, not by which way
            continue
        few = len(texts.cells) < max(MIN_CELLS, 0.9 * len(own.cells)) and not are_plain(result, own)
        if heading.text == NAMED_BELOW:  # over columns that lay on their side stand their names
            continue
        if few or is_mostly_unique(texts) or _only_answer(texts):
            continue
        choices = [field for field in result.open if field.kind in (Kind.CHOICE, Kind.CHOICES)]
        fitting = [field for field in choices if texts.may_mean(field) >= MIN_CERTAIN_FIT]
        if not fitting and (likely := best_fitting_choice(texts, choices)) is not None:
            fitting = [likely]
        if not fitting and (alike := nearest_choice(texts, choices)) is not None:
            fitting = [alike]
        others = [cells[h.column] for h in result.rest if h is not heading]
        # 果农 and 驾驶员 under 做什么的 are kinds of deputies, too, but nobody chose among so many
        others = [
            o
            for o in others
            if o.cells and len({*o.cells}) <= MAX_VARIETY_RATIO * len({*own.cells})
        ]
        others = [
            o
            for o in others
            if not 0 < _count_choices(result, o) * 2 <= _count_choices(result, own)
        ]
        if len(fitting) == 1 and not any(o.fit(fitting[0]) > 0.7 for o in others):
            result.find(fitting[0], heading)


def _count_choices(result: Match, own: Samples) -> int:
    """Of how many values of one open choice a column of few words speaks."""
    words = {*own.texts.cells} if own.repeats and not own.names_people else ()
    choices = (field.choices for field in result.open if field.kind is Kind.CHOICE)
    return max((len({choose(name, word) for word in words} - {()}) for name in choices), default=0)


def _only_answer(texts: Samples) -> bool:
    """Whether the cells only say yes or no, as many choices do."""
    return all(len(cell) < MIN_WORD_LENGTH and yes_no(cell) is not None for cell in texts.cells)


def _by_kinship(result: Match, cells: Cells) -> None:
    """Names, days, sums and ticks under a heading that shares its signs with one open field.

    出面代表 holds names as 参与代表 does; where two fields or two columns are as near, neither.
    """
    pairs = [
        (kinship(heading.spellings[-1], field.words), heading, field)
        for heading in _nameless(result)
        for field in result.open
        if not (_counts_others(heading, field) or is_opposite_date(heading.spellings[-1], field))
        if field.kind not in (Kind.YES_NO, Kind.NUMBER) or shares_character(heading, field)
        if field.kind in (Kind.YES_NO, Kind.DATE, Kind.NUMBER) or not heading.text.endswith("状态")
        if field.kind in _TELLING and cells[heading.column].cells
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
            result.find(open_field, heading)
        pairs = [p for p in pairs if p[1] is not heading and (rivals or p[2] is not open_field)]


def _counts_others(heading: Heading, field: Field) -> bool:
    """Whether the heading numbers or adds up something else: 议题序号, 合计, 缺几人."""
    word = heading.spellings[-1]
    people = word.endswith(("人", "人数", "人次")) and not field.of_people
    other_time = is_due(word) is not is_due(field.heading)  # 应来人数
    return field.kind is Kind.NUMBER and (people or other_time or _counts(word))


def _counts(word: str) -> bool:
    return _COUNTS_OTHERS.search(word) is not None


def _by_money(result: Match, cells: Cells) -> None:
    """Give the one open sum of the register the one strange column of sums: 投入（万元）."""
    wanted = [f for f in result.open if f.kind is Kind.MONEY and f.name != "balance"]
    sums = [h for h in _nameless(result) if "元" in h.unit and not is_furniture(h.spellings[-1])]
    if len(wanted) == len(sums) == 1 and cells[sums[0].column].fit(wanted[0]) >= MIN_CERTAIN_FIT:
        result.find(wanted[0], sums[0])


def _by_subject(result: Match, cells: Cells) -> None:
    """Give the title the column that says what each line is about: 建议 in a book of 代表建议."""
    title = next((f for f in result.open if f.name == BY_CODE[result.kind.code].title), None)
    if title is None or not title.required or title.kind not in (Kind.TEXT, Kind.ITEMS):
        return
    strangers = [h for h in result.rest if not is_date_or_equipment(result, h)]
    telling = [h for h in strangers if _names_things(h, cells[h.column])]
    own = [h for h in telling if any(h.spellings[-1] in name for name in result.kind.titles)]
    others = [field for field in result.kind.fields if field is not title]
    telling = [h for h in telling if not any(h.spellings[-1] in f.words for f in others)]
    strange = any(_is_free(result, heading, title) for heading in telling)
    chosen = own or ([] if strange else wordiest(telling, cells))
    if len(chosen) == 1:
        result.find(title, chosen[0])


def _names_things(heading: Heading, own: Samples) -> bool:
    """Words, most of them said once, that are neither people, villages nor a remark."""
    word = heading.spellings[-1]
    if word in REMARK | SEQ or is_needless(word) or is_furniture(word) or not own.says_words:
        return False
    different = len(set(own.cells)) * 3 >= len(own.cells) * 2
    villages = sum(bool(PLACES[Kind.VILLAGE].fullmatch(str(cell).strip())) for cell in own.cells)
    return different and villages * 2 < len(own.cells) and not own.names_people


def _needed(result: Match, cells: Cells) -> None:
    """A field without which a line says nothing takes the one unknown column that fits it."""
    missing = result.open
    dates = [field for field in missing if field.kind is Kind.DATE]
    needed = [field for field in missing if field.required or field.name == result.kind.day]
    for field in dict.fromkeys(needed + (dates if len(dates) == 1 else [])):
        fitting = [
            h
            for h in result.rest
            if _is_free(result, h, field)
            and not _OF_A_DAY.search(h.text)
            and cells[h.column].cells
            and (
                cells[h.column].fit(field) >= MIN_GOOD_FIT
                or is_date_column(h, field, cells[h.column])
            )
            and not (field.kind is Kind.PERSON and cells[h.column].chooses)  # 验收过 is nobody
        ]
        if field.kind in (Kind.TEXT, Kind.ITEMS):
            fitting = subject_candidates(fitting, cells)
        if len(fitting) == 1:
            result.find(field, fitting[0])


def _is_free(result: Match, heading: Heading, field: Field) -> bool:
    """Is the heading on no list, or on one of this register whose cells it does not hold?

    A day that has this very meaning in other registers has it here too, and so has 户名 where
    nothing else says whom a line is about.
    """
    word = heading.spellings[-1]
    if PERIOD_HEADING.search(word) or (field.kind is Kind.DATE and is_furniture(word)):
        return False
    if field.kind is Kind.TEXT and is_date_or_equipment(result, heading):
        return False
    # 计划完工 is no day on which a matter came up
    if field.kind is Kind.DATE and field.name != result.kind.day and _OF_THE_FILE.search(word):
        return False
    ends = set(_OF_AN_END.findall(word)) if field.kind is Kind.DATE else set()
    if ends and not any(sign in own for sign in ends for own in field.words):
        return False
    if any(word in other.words for other in result.kind.fields):
        return field.kind is Kind.TEXT
    # 组织日期 is the day of an activity, and so that of an inspection; 实施日期 is that of any line
    own_day = field.name == result.kind.day and field.required and not _OF_THE_PAPER.search(word)
    if field.required and field.kind is not Kind.DATE:
        own_day = fields_named(word) & {other.name for other in result.open} == {field.name}
    return not (word in known() or is_needless(word)) or own_day or days_named(word) == {field.name}
