"""The roll of deputies over several sentences: so many were there, left, were elected, and are."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.searching.when_used import when_used

_N = r"(?:[镇乡]?人大)?(?:代表)?[为有]?(?P<n>\d{1,3})[名人]"
_BEFORE = when_used(rf"(?:原有|原来有|名额|年初实?有|实有){_N}")
_NOW = when_used(rf"(?P<at>(?:实有|现有){_N})")
_LEFT = when_used(
    r"(?:迁出|调离|调出|离开|辞职|辞去|病故|去世|罢免)[^，。；、\d]{0,8}(\d{1,2})[名人]"
)
_CAME = when_used(r"补选了?(?:[镇乡]?人大)?(?:代表)?(\d{1,2})[名人]")
_A_NUMBER = when_used(r"\d+[名人]")
_REACH = 300


def ill_kept(text: str) -> Iterator[tuple[int, int, int, str]]:
    """Where the number of those in office stands, what it should be, and what it is."""
    for before in _BEFORE.finditer(text):
        now = _NOW.search(text, before.end(), before.end() + _REACH)
        between = text[before.end() : now.start()] if now else ""
        left, came = ([*map(int, told.findall(between))] for told in (_LEFT, _CAME))
        # any other number of people between them may be a sum, or another way to leave
        is_all_read = len(_A_NUMBER.findall(between)) == len(left) + len(came)
        is_untold = "补选" in between and not came
        if now and (left or came) and is_all_read and not is_untold:
            right, said = int(before["n"]) - sum(left) + sum(came), int(now["n"])
            is_vacant = before[0].startswith("名额") and said < right  # seats were empty before
            if said != right and not is_vacant:
                yield *now.span("at"), right, now["n"]
