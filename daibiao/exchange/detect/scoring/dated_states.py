"""Finds date columns whose cells name their step: 4月3日销号, 未销号, 已反馈（4月15日）."""

from __future__ import annotations

import re
from collections import Counter

from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.fitting import Samples
from daibiao.lib import dates
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.headings import Heading
from daibiao.reading.schemas import Field
from daibiao.reading.similarity import is_due
from daibiao.registers.columns import Kind

_DAY = re.compile(r"(?:\d{4}[年./-])?\d{1,2}[月./-]\d{1,2}[日号]?")
_FILLER = re.compile(r"^(?:于|在|已经?|尚?未|[还暂]?没有?|未予)+|[了过]$|[（）()：:，,。\s]")
_HANDED_IN = re.compile(r"^(?:[送报交递]来|收到|提交|上报|报送)了?(?=.{4})")  # 送来了落实情况报告
_NOT_YET = re.compile(r"(?:还|尚|暂)?[没未]")
_DATE_SUFFIX = re.compile(r"(?:时间|日期|日|年月日)$")
_SUBMITTED = re.compile(r"(?:提交|上报|填报|填写)(?:时间|日期)")
_HANDED_ON = re.compile(r"(?:派单|交办|转办|分办|批转)")
MIN_CELLS = 3
MIN_DATED_CELLS = 2
MIN_MATCHING_SHARE = 0.9
_DAY_OF_A_MONTH = re.compile(r"(?:[12]?\d|3[01])\s*[日号]")
MIN_FIT = 0.6


def assign_step_dates(match: Match, cells: dict[int, Samples], unknown: list[Heading]) -> None:
    """Assign to a free date field the unknown column whose cells name its step."""
    days = [f for f in match.open if f.kind is Kind.DATE and not is_due(f.heading)]
    for heading in unknown:
        step = _step_word(cells[heading.column])
        candidates = [
            field for field in days if step and field.name and step in _step_words_of(field)
        ]
        if len(candidates) == 1:
            match.find(candidates[0], heading)
            days.remove(candidates[0])


def _step_word(sample: Samples) -> str:
    """Return the word that nearly all cells hold, some with a date, or ""."""
    texts = [remove_spaces(cell) for cell in sample.cells if isinstance(cell, str)]
    texts = [text for text in texts if not _NOT_YET.match(text)] or texts
    dated = sum(bool((m := _DAY.search(text)) and dates.read_text(m[0]).days) for text in texts)
    words = Counter(
        _HANDED_IN.sub("", _FILLER.sub("", _FILLER.sub("", _DAY.sub("", text)))) for text in texts
    )
    if len(sample.cells) < MIN_CELLS or dated < MIN_DATED_CELLS or not words:
        return ""
    word, times = words.most_common(1)[0]
    return word if len(word) > 1 and times >= MIN_MATCHING_SHARE * len(texts) else ""


def _step_words_of(field: Field) -> frozenset[str]:
    return frozenset(_DATE_SUFFIX.sub("", word) for word in field.words)


def assign_submission_date(match: Match, cells: dict[int, Samples]) -> None:
    """Use an export's 提交时间 as the row's date if the only other date is a later step."""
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


def is_date_column(heading: Heading, field: Field, sample: Samples) -> bool:
    """Whether the heading implies dates (圩日) and most cells can be dates. 6号 counts, since its
    month may be given elsewhere.
    """
    if field.kind is not Kind.DATE or not heading.spellings[-1].endswith(("日", "时间", "日期")):
        return False
    days = sum(bool(_DAY_OF_A_MONTH.fullmatch(str(cell).strip())) for cell in sample.cells)
    return sample.fit(field) >= MIN_FIT or days >= MIN_MATCHING_SHARE * len(sample.cells)
