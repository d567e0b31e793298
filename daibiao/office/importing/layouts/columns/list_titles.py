"""Reads the event or the group from the title of a list of people."""

import re
from typing import Any

from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.sections import split_day
from daibiao.records.catalogue import BY_CODE

_ROLL_SUFFIX = re.compile(
    r"(的|人员|情况|代表)*(签到|请假|考勤|出勤|到课|出席|缺席|点名|到会|参会|登记)+.*$"
)
ROLL_WITH_EVENT = re.compile(r"([^：:]*(?:签到|点名|考勤)[册表簿单本]?)[：:]([㐀-鿿].{3,})")
_LEADING_YEAR = re.compile(r"^(20\d{2})年(度)?")
_DOCUMENT_WORD = re.compile(r"[表册单簿账]$|情况|记录|统计")
_PRESENCE = (("leave", "请假"), ("absent", "缺席"))
_GROUP = re.compile(rf"第[{ONE_TO_TEN}\d]+(代表)?小?组")


def add_title_values(
    values: dict[str, Any], match: RegisterMatch, title: str, town: str
) -> dict[str, Any]:
    """Return `values` plus the title's event (attendance list) or group name."""
    register = BY_CODE[match.kind.code]
    if register.is_roll:
        return _parse_roll_title(title, town) | values
    if not register.is_titled_by_section:
        return values
    if register.title in match.columns:  # 责任人 over many groups leads none of them
        return {name: value for name, value in values.items() if name != "leader"}
    group = _GROUP.search(title)
    return values | {register.title: group[0]} if group else values


def _parse_roll_title(title: str, town: str) -> dict[str, Any]:
    """Return the event, and any presence status, that an attendance list's title gives all rows."""
    bare = title.split(" ", maxsplit=1)[0]
    if roll := ROLL_WITH_EVENT.match(bare):  # 代表签到册：三夏农机服务视察
        return {"event__title": roll[2], "_signed": True}
    bare = _LEADING_YEAR.sub("", bare.removeprefix(town) if town else bare)
    event, days = split_day(re.sub(r"[（(][^）)]*[)）]", "", _ROLL_SUFFIX.sub("", bare)))
    values: dict[str, Any] = {}
    if len(event) > 3 and (
        _ROLL_SUFFIX.search(bare) or (days and not _DOCUMENT_WORD.search(event))
    ):
        values["event__title"] = event
    presence = [code for code, word in _PRESENCE if word in bare]
    if len(presence) == 1:
        values["presence"] = presence[0]
    elif "签到" in bare:
        values["_signed"] = True
    return values
