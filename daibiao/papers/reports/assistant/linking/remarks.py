"""Parse a model's remarks on whole sentences, written as 第12句：问题是什么."""

from collections.abc import Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number

UNPLACED = ""  # the key of the remarks that name no sentence
_NUMBER = rf"(?:\d{{1,4}}|[{ONE_TO_TEN}百零]{{1,6}})"
_RANGE = lazy_re(rf"({_NUMBER})(?:句? ?[至到~～—–-] ?第?({_NUMBER}))?")
_NUMBERS = rf"{_NUMBER}(?:句? ?[、，,和及至到~～—–-] ?第?{_NUMBER}){{0,20}}"
_SENTENCES = lazy_re(
    r"[|\s]*(?:[（(]?\d{1,3} ?[.、)）|] ?)?[\[［【（(]?"
    rf"(?:第 ?({_NUMBERS}) ?句|句子? ?({_NUMBERS}))[\]］】）)]?"
    rf"|\| ?({_NUMBERS}) ?\|(?! ?第)"
)
_NO_REMARK = lazy_re(
    "(?:(?:均|都)?(?:没有|无|未发现)(?:问题|.{0,10}的句子)?|好的|复核完毕)?[。.！!]?"
)
_ONLY_NAMED = "列出了这一句，没有写明问题"
_PADDING = " |：:，,.。-"


def remarks_by_key(lines: Sequence[str], keys: Sequence[str]) -> dict[str, str]:
    """Return a model's remarks by sentence key; `keys` are the sentences in the order sent.

    A remark that names no sentence is kept under UNPLACED.
    """
    remarks: dict[str, list[str]] = {}
    for owners, remark in _read_remarks(lines, keys):
        for key in owners:
            remarks.setdefault(key, []).append(remark)
    return {key: "；".join(own) for key, own in remarks.items()}


def _read_remarks(lines: Sequence[str], keys: Sequence[str]) -> Iterator[tuple[list[str], str]]:
    """Yield (sentence keys, remark); a remark may be on the line after its sentence numbers."""
    waiting: list[str] = []
    for line in lines:
        owners, end = _named_sentences(line, keys)
        remark = line[end:].strip(_PADDING)
        if waiting and owners:
            yield waiting, _ONLY_NAMED
        waiting = owners or waiting
        if not remark:
            continue
        if not _NO_REMARK.fullmatch(remark):
            yield waiting or [UNPLACED], remark
        waiting = []
    if waiting:
        yield waiting, _ONLY_NAMED


def _named_sentences(line: str, keys: Sequence[str]) -> tuple[list[str], int]:
    """Return the keys of the sentences that a leading 第12句 names, and that prefix's length."""
    match = _SENTENCES.match(line)
    if match is None:
        return [], 0
    named: list[str] = []
    for low, high in _RANGE.findall(match[1] or match[2] or match[3]):
        first, last = int(to_number(low) or 0), int(to_number(high or low) or 0)
        if not 1 <= first <= last <= len(keys):
            return [], 0
        named += keys[first - 1 : last]
    return named, match.end()
