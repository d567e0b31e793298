"""Tell which township sent a list."""

from collections.abc import Sequence

from daibiao.county.lists.answers import ListAnswer
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused

_TOWNSHIP = lazy_re(
    "(?:^|(?<=[^\u4e00-\u9fff])|(?<=[年县]))([\u4e00-\u9fff]{1,8}?(?:街道|镇|乡(?!镇)))"
)
_NO_NAME = lazy_re("^(?:\\w*[年县])?(?:[各全本我某]?乡?[镇乡]|[各全本我某]?街道)$")
_KIND = lazy_re("(?:街道|镇|乡)$")


def find_sender(answer: ListAnswer, towns: Sequence[str] = ()) -> str:
    """Return the township that its 填报单位, its rows or its file's name give. Raises Refused.

    Without the county's `towns`, any name that ends in 乡, 镇 or 街道 is one.
    """
    in_rows = {*filter(None, (_town_in(words, towns) for words in answer.towns_in_rows))}
    named = [*filter(None, (_town_in(words, towns) for words in answer.senders))]
    if not named:
        raise Refused("看不出是哪个乡镇的。请在文件名里写上乡镇的全称。")
    # A neighbour's file is often taken as a model, and keeps that neighbour's name somewhere.
    if others := sorted({*in_rows, *named} - {named[0]}):
        raise Refused(f"又写着{named[0]}，又写着{others[0]}。请核对填报单位、各行和文件名。")
    return named[0]


def _town_in(words: str, towns: Sequence[str]) -> str:
    """Return the one township that the words name, with or without its 镇; else ""."""
    if not towns:
        names = (name for name in _TOWNSHIP.findall(words) if not _NO_NAME.match(name))
        return str(next(names, "")).rpartition("县")[2].rpartition("年")[2]
    named = [town for town in towns if town in words]
    named = named or [town for town in towns if _is_named_without_kind(town, words)]
    longest = [one for one in named if not any(one in other for other in named if other != one)]
    return longest[0] if len(longest) == 1 else ""


def _is_named_without_kind(town: str, words: str) -> bool:
    """Return whether the words hold 柳溪 for 柳溪乡. One character alone names no township."""
    name = _KIND.sub("", town)
    return len(name) > 1 and name in words
