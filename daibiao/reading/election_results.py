"""Who was elected, and to what: 选举妥海龙、哈阿米乃为副乡长 are two people."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib import items
from daibiao.lib.names import read_names

_ELECTED = re.compile(
    r"(?:会议|大会|依法|差额|等额)*(?:选举产生|选举|补选|选出|票选)了?(.+?)(?:同志|等)?(?:当选)?(?:为|任|当|担任)(.{2,20})"
)
_BECAME = re.compile(r"(.+?)\s*(?:同志)?当选(?:为)?(.{2,20})")  # 闵运生 当选副镇长
# 选出乡长冉正华、副乡长覃开明
_ONE_POST = r"(?:[^、，]{0,10}?(?:长|主席|主任|书记|委员|代表))[㐀-鿿·]{2,4}"
_POSTS = re.compile(rf"(?:选举产生|选举|选出|补选|当选)了?({_ONE_POST}(?:[、，和]{_ONE_POST})*)")
_POST_FIRST = re.compile(r"([^、，]{0,10}?(?:长|主席|主任|书记|委员|代表))([㐀-鿿·]{2,4})")
_BECOMES = "当选"
_RESULT_SEPARATOR = re.compile(r"[、，,](?=[^、，,]{2,12}当选)")
_POST_SEPARATOR = re.compile(r"(?<=[长席任员表])[、，,](?=[^，,为]{2,12}(?:为|担任))")
_AFTER_A_POST = re.compile(r"(?<=[）)])[\s、，,/]+(?=[㐀-鿿·]{2,6}[（(])")
_NAME = re.compile(r"[㐀-鿿·]{2,6}")
_NOBODY = re.compile(r"(?:没有?|无|未)(?:选举|补选|人事|任免)?.{0,4}")


def elected_in(text: str) -> tuple[str, ...]:
    """Return each person as 姓名（职务）; unrecognised wording is returned as written."""
    parts = items.split(_AFTER_A_POST.sub("；", text))
    if any(part.count(_BECOMES) > 1 for part in parts):  # 农燕玲当选乡长、覃志勇当选副乡长
        parts = tuple(one for part in parts for one in _RESULT_SEPARATOR.split(part))
    parts = tuple(one for part in parts for one in _repeat_shared_verb(part))
    return tuple(_parse_results(parts))


def _repeat_shared_verb(part: str) -> list[str]:
    """Split 选举王立新为镇长，陈晓东为副镇长, giving each part its own 选举."""
    first, *others = _POST_SEPARATOR.split(part)
    if not _ELECTED.fullmatch(first):
        return [part]
    return [first, *(other if _ELECTED.match(other) else f"选举{other}" for other in others)]


def _posts(text: str) -> Iterator[str]:
    yield from (f"{match[2]}（{match[1]}）" for match in _POST_FIRST.finditer(text))


def _parse_results(parts: tuple[str, ...]) -> Iterator[str]:
    for part in parts:
        if several := _POSTS.fullmatch(part.strip("。 ")):
            yield from _posts(several[1])
            continue
        elected = _ELECTED.fullmatch(part.strip("。 ")) or _BECAME.fullmatch(part.strip("。 "))
        names = [name.text for name in read_names(elected[1])] if elected else []
        if elected and names and all(map(_NAME.fullmatch, names)):
            yield from (f"{name}（{elected[2]}）" for name in names)
        elif not _NOBODY.fullmatch(part.strip("。 ")):
            yield part
