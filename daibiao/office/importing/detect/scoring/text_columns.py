"""Assign columns with unknown headings by their text: states, remarks and yes/no."""

import re
from collections import Counter
from collections.abc import Sequence

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.detect.scoring.longest_text import longest_text_columns
from daibiao.office.importing.detect.scoring.matrices import names_home_or_thing
from daibiao.office.importing.detect.scoring.misplaced_columns import Cells
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample, is_date
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading, is_auxiliary_heading
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due, same_head_similarity
from daibiao.records.catalogue import BY_CODE

_DAY = lazy_re(DAY_IN_CELL)
_FILLER = re.compile(r"^(?:于|在|已经?|尚?未|[还暂]?没有?|未予)+|[了过]$|[（）()：:，,。\s]")
_HANDED_IN = re.compile(r"^(?:[送报交递]来|收到|提交|上报|报送)了?(?=.{4})")  # 送来了落实情况报告
_NOT_YET = re.compile(r"(?:还|尚|暂)?[没未]")
_DATE_SUFFIX = re.compile(r"(?:时间|日期|日|年月日)$")
_SUBMITTED = re.compile(r"(?:提交|上报|填报|填写|创建)(?:时间|日期)")
_HANDED_ON = re.compile(r"(?:派单|交办|转办|分办|批转)")
MIN_STATE_CELLS = 3
MIN_DATED_CELLS = 2
MIN_MATCHING_SHARE = 0.9
_DAY_OF_A_MONTH = re.compile(r"(?:[12]?\d|3[01])\s*[日号]")
MIN_FIT = 0.6


MIN_REMARK_LENGTH = 4  # characters on average

MIN_SUBJECT_CELLS = 4
MIN_PHRASE_LENGTH = 5
MIN_FILLED_SHARE = 0.9

MIN_CELLS = 4
MIN_SIMILARITY = 0.7

_QUESTION_CHARS = frozenset("是否有无不已的代表人员几数量多少次个")
MIN_ANSWER_CELLS = 4  # cells; fewer prove nothing
MAX_ANSWER_LENGTH = 6
MIN_ANSWER_SHARE = 0.6


# Finds date columns whose cells name their step: 4月3日销号, 未销号, 已反馈（4月15日）.


def assign_step_dates(
    match: RegisterMatch, cells: dict[int, ColumnSample], unknown: list[ColumnHeading]
) -> None:
    """Map an unknown column to the date field of the step that its cells name: 4月3日销号."""
    days = [f for f in match.open if f.kind is Kind.DATE and not is_due(f.heading)]
    for heading in unknown:
        step = _step_word(cells[heading.column])
        candidates = [
            field for field in days if step and field.name and step in _step_words_of(field)
        ]
        if len(candidates) == 1:
            match.find(candidates[0], heading)
            days.remove(candidates[0])


def _step_word(sample: ColumnSample) -> str:
    """Return the step that nearly all cells name, some with a date (4月3日销号 → 销号), or ""."""
    texts = [remove_spaces(cell) for cell in sample.cells if isinstance(cell, str)]
    texts = [text for text in texts if not _NOT_YET.match(text)] or texts
    dated = sum(bool((m := _DAY.search(text)) and dates.read_text(m[0]).days) for text in texts)
    words = Counter(
        _HANDED_IN.sub("", _FILLER.sub("", _FILLER.sub("", _DAY.sub("", text)))) for text in texts
    )
    if len(sample.cells) < MIN_STATE_CELLS or dated < MIN_DATED_CELLS or not words:
        return ""
    word, times = words.most_common(1)[0]
    return word if len(word) > 1 and times >= MIN_MATCHING_SHARE * len(texts) else ""


def _step_words_of(field: ImportField) -> frozenset[str]:
    return frozenset(_DATE_SUFFIX.sub("", word) for word in field.words)


def assign_submission_date(match: RegisterMatch, cells: dict[int, ColumnSample]) -> None:
    """Map an export's 提交时间 to the row's date if that is unmapped or a later step (交办)."""
    day = match.kind.field(match.kind.day)
    sent = next((h for h in match.rest if _SUBMITTED.fullmatch(remove_spaces(h.text))), None)
    current = match.headings.get(match.kind.day)
    if (
        day is None
        or not day.required
        or sent is None
        or cells[sent.column].fit(day) < MIN_MATCHING_SHARE
    ):
        return
    if current is not None and not _HANDED_ON.match(remove_spaces(current.text)):
        return
    if current is not None:
        match.free(day.name)
        passed = next((field for field in match.open if current.spellings[-1] in field.words), None)
        if passed is not None and passed.name != day.name:
            match.find(passed, current)
    match.find(day, sent)


def is_date_column(heading: ColumnHeading, field: ImportField, sample: ColumnSample) -> bool:
    """Whether a column can fill a date field: its heading names a time and most cells are days."""
    if field.kind is not Kind.DATE or not heading.spellings[-1].endswith(("日", "时间", "日期")):
        return False
    days = sum(bool(_DAY_OF_A_MONTH.fullmatch(str(cell).strip())) for cell in sample.cells)
    return sample.fit(field) >= MIN_FIT or days >= MIN_MATCHING_SHARE * len(sample.cells)


def assign_remark(
    match: RegisterMatch, cells: dict[int, ColumnSample], unknown: Sequence[ColumnHeading]
) -> None:
    """Map the only unknown, mostly empty text column (届内变化) to the remark field."""
    field = next((f for f in match.open if f.name.endswith("remark")), None)
    if field is None or not match.headings:
        return
    middle = max(h.column for h in (*match.headings.values(), *match.rest)) / 2
    remarks = [
        heading
        for heading in unknown
        if heading.column > middle and not is_auxiliary_heading(heading.spellings[-1])
        if not heading.spellings[-1].endswith(("时间", "日期"))  # 部门回复日期
        if _looks_like_remarks(cells[heading.column]) and not names_home_or_thing(heading)
    ]
    if len(remarks) == 1:
        match.find(field, remarks[0])


def _looks_like_remarks(sample: ColumnSample) -> bool:
    """Whether few rows are filled, with text other than names and dates."""
    texts = sample.texts.cells
    few = 0 < len(texts) == len(sample.cells) < sample.blank_count + sample.denied
    if not few or sample.names_people or any(map(_is_bare_date, texts)):
        return False
    return sum(map(len, texts)) >= MIN_REMARK_LENGTH * len(texts)


def _is_bare_date(text: str) -> bool:
    """Whether the text is a date and nothing else, unlike 2024-9-18去世."""
    return is_date(text) and not dates.read(text).rest


# Corrects the subject column, which should have its own text in every row.


def reassign_subject(match: RegisterMatch, cells: Cells) -> None:
    """Move the title field from a sparse or repetitive column to a richer unknown one.

    意见要求摘要 beats 本人意见 holding 满意, and 摘要 beats 名目 holding 学习.
    """
    title = match.kind.field(BY_CODE[match.kind.code].title)
    current = match.headings.get(title.name) if title else None
    if title is None or current is None or title.kind not in (Kind.TEXT, Kind.ITEMS):
        return
    sample = cells[current.column]
    if not (sample.blank_count > len(sample.cells) or _looks_like_choice(match, sample)):
        return
    candidates = longest_text_columns(
        [h for h in match.unknown_headings if _is_richer(cells[h.column], sample)], cells
    )
    if len(candidates) == 1:
        match.free(title.name)
        match.find(title, candidates[0])
        if len(choices := _choices(match, sample)) == 1:
            match.find(choices[0], current)


def _choices(match: RegisterMatch, sample: ColumnSample) -> list[ImportField]:
    return [
        f for f in match.open if f.kind is Kind.CHOICE and sample.cells and sample.fit(f) >= MIN_FIT
    ]


def _looks_like_choice(match: RegisterMatch, sample: ColumnSample) -> bool:
    """Whether the column repeats a few words, and is sparse or fits a free choice field."""
    is_repetitive = len({*sample.cells}) * 2 <= len(sample.cells)
    return is_repetitive and (
        sample.blank_count * MIN_SUBJECT_CELLS > len(sample.cells) or bool(_choices(match, sample))
    )


def _is_richer(sample: ColumnSample, other: ColumnSample) -> bool:
    """Whether nearly every cell of `sample` is a phrase, with more variety than in `other`."""
    texts = sample.texts.cells
    if (
        len(texts)
        < max(MIN_SUBJECT_CELLS, MIN_FILLED_SHARE * (len(sample.cells) + sample.blank_count))
        or sample.names_people
    ):
        return False
    is_long = sum(map(len, texts)) >= MIN_PHRASE_LENGTH * len(texts) and sample.has_chinese
    return is_long and len({*texts}) > len({*other.cells}) and not any(map(is_date, texts))


# Assigns unknown text columns to similarly named fields.


def assign_texts(
    match: RegisterMatch, cells: dict[int, ColumnSample], unknown: list[ColumnHeading]
) -> None:
    """Map each unmapped text field to the one unknown column with a similar heading, if any."""
    texts = [f for f in match.open if f.kind is Kind.TEXT and not f.name.endswith("remark")]
    text_headings = [
        h for h in unknown if h in match.rest and len(cells[h.column].texts.cells) >= MIN_CELLS
    ]
    for field in texts:
        similar = [
            h
            for h in text_headings
            if same_head_similarity(h.spellings[-1], field.words) >= MIN_SIMILARITY
        ]
        _assign_if_unique(match, [field], [h for h in similar if not h.text.endswith("状态")])


def _assign_if_unique(
    match: RegisterMatch, fields: list[ImportField], headings: list[ColumnHeading]
) -> None:
    headings = [heading for heading in headings if heading in match.rest]
    if len(fields) == len(headings) == 1:
        match.find(fields[0], headings[0])


# Assigns unknown columns of yes/no answers to a register's yes/no fields.


def assign_yes_no(match: RegisterMatch, cells: Cells, unknown: list[ColumnHeading]) -> None:
    """Map an unknown yes/no column to an unmapped yes/no field, if only one pairing fits.

    Either both are the only ones and their names share a character, or the cells repeat a word of
    the field's name.
    """
    questions = [field for field in match.open if field.kind is Kind.YES_NO]
    ticked = [h for h in unknown if _is_yes_no_column(cells[h.column])]
    if len(questions) == len(ticked) == 1 and shares_character(ticked[0], questions[0]):
        match.find(questions[0], ticked[0])
        return
    candidates = [
        (f, h) for f in questions for h in unknown if _answers_name_field(match, f, cells[h.column])
    ]
    if len(candidates) == 1:
        match.find(*candidates[0])


def shares_character(heading: ColumnHeading, field: ImportField) -> bool:
    """Whether heading and field share a character other than question words."""
    characters = set(heading.spellings[-1]) - _QUESTION_CHARS
    return any(characters & set(word) for word in field.words)


def _is_yes_no_column(sample: ColumnSample) -> bool:
    answers = {parse_yes_no(str(cell).removesuffix(".0")) for cell in sample.cells}
    both = (
        sample.are_opposites
        or answers == {True, False}
        or (answers == {True} and sample.denied > 0)
    )
    return both and len(sample.cells) + sample.denied >= MIN_ANSWER_CELLS


def _answers_name_field(match: RegisterMatch, field: ImportField, sample: ColumnSample) -> bool:
    """Whether a column's yes/no answers repeat a distinctive word of the field's name."""
    answers = [parse_yes_no(cell) for cell in sample.texts.cells if len(cell) <= MAX_ANSWER_LENGTH]
    answer_count = len(answers) - answers.count(None)
    if not {True, False} <= {*answers} or answer_count < max(
        MIN_ANSWER_CELLS, MIN_ANSWER_SHARE * len(sample.cells)
    ):
        return False
    pairs = {word[at : at + 2] for word in field.words for at in range(len(word) - 1)}
    distinctive = [p for p in pairs if _QUESTION_CHARS.isdisjoint(p) and p not in match.kind.name]
    return any(pair in cell for cell in sample.texts.cells for pair in distinctive)
