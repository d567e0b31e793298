"""Detect which town wrote a report, and replace another town's name with the user's town."""

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.proofreading.names.towns import (
    find_certain_town_names,
    may_be_a_town,
    town_of_title,
)

# ——2026年1月8日在柳泉镇第十九届…; 柳泉镇人大主席　陈国栋; 柳泉镇人民代表大会主席团
_SIGNED = lazy_re(
    r"(?:^[—－–-]*|在)\s*([\u4e00-\u9fff]{2,3}[镇乡](?:第?[一二三四五六七八九十\d]{1,3}届)?"
    r"(?:人大(?!代表)|人民代表大会|20\d\d年))"
)
_KIND = "(?:[镇乡]|街道|苏木)"
# 望江门街道人大工委, 芒岗傣族乡人大; ——浦溆镇推行票决制的做法
_OF_ANY_KIND = lazy_re(
    rf"(?:关于)?([\u4e00-\u9fff]{{2,6}}?{_KIND})(?=人大(?!代表)|20\d\d年|第?.{{1,3}}届人)"
    rf"|[—－–]{{1,2}}([\u4e00-\u9fff]{{2,3}}[镇乡])(?=“|推行|开展|探索|人大|代表之家)"
)
_NO_NAME = lazy_re("[我全本各某乡镇县区市]|做好|加强|关于|推进")
_ITS_YEAR = lazy_re(r"^(?:关于)?20\d\d(?:年度?)?")
NOT_OURS = "这里写的不是本镇，请核对"
_HEAD_LINES = 4
_FOOT_LINES = 2
# 全乡, 乡党委, 副乡长; not 返乡代表, 乡镇人大, 集镇里, 邻镇政府
_OUR_KIND = lazy_re(
    "(?:(?<=[全我本该驻来])|(?<=我们))[乡镇](?![镇村亲下贤])"
    "|(?<![邻各个跨外城集场圩小古家老返回下侨山水故强两])(?<!(?<![全我本])乡)[乡镇]"
    "(?=人大|人代会|人民政府|人民代表大会|政府|党委|党代会|委|纪委|财政|机关|直|级|里|长|代表|卫生院"
    "|属|领导|干部|本级|一级|国家机关|有关|中心|司法所|便民|农[业技]|综[治合]|文化站|[两三]级"
    r"|第?[一二三四五六七八九十\d]{1,3}届)"
)
_CONTEXT_CHARS = 8


def source_town_of(text: str, town: str = "") -> str | None:
    """Return the town that wrote the text, by its title, byline or signature; None if unknown.

    `town` is the user's town.
    """
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    title = _ITS_YEAR.sub("", lines[0]) if lines else ""
    if town and town in title:
        return town
    outer_lines = [
        line for line in (*lines[1:_HEAD_LINES], *lines[-_FOOT_LINES:]) if "。" not in line
    ]
    signed = (match[1] for line in outer_lines if (match := _SIGNED.search(line)))
    names = (town_of_title(line) for line in (title, *signed))
    return next(filter(None, names), None) or _find_other_place_name([title, *outer_lines[:1]])


def _find_other_place_name(lines: list[str]) -> str | None:
    matches = (_OF_ANY_KIND.match(line) for line in lines if "。" not in line)
    names = (match[1] or match[2] for match in matches if match)
    return next((n for n in names if may_be_a_town(n) and not _NO_NAME.search(n[:-1])), None)


def town_edits(text: str, town: str) -> Iterator[TextEdit]:
    """Yield edits that replace the full name of the town that wrote the text with `town`."""
    other = source_town_of(text, town)
    if other and other != town:
        for match in re.finditer(re.escape(other), text):
            yield TextEdit(start=match.start(), end=match.end(), text=town, figure=TOWN_FIGURE)


def kind_edits(text: str, town: str) -> Iterator[TextEdit]:
    """Yield edits that swap the words for township and town (全乡, 镇党委) to suit `town`.

    Names of towns are left alone.
    """
    theirs, ours = (source_town_of(text, town) or town)[-1:], town[-1:]
    if {theirs, ours} != {"乡", "镇"}:
        return
    for match in _OUR_KIND.finditer(text):
        start = match.start()
        named = find_certain_town_names(
            text[max(0, start - _CONTEXT_CHARS) : start + _CONTEXT_CHARS]
        )
        if match[0] == theirs and not text.endswith(tuple(named), 0, match.end()):
            yield TextEdit(start=start, end=match.end(), text=ours)


def flag_third_towns(text: str, town: str) -> Iterator[TextEdit]:
    """Yield an edit to flag each town in a byline or signature that is not `town` or the writer."""
    lines, own = [*re.finditer(r"\S.*", text)], {town, source_town_of(text, town)}
    for line in {
        line.start(): line for line in (*lines[1:_HEAD_LINES], *lines[1:][-_FOOT_LINES:])
    }.values():
        signed = None if "。" in line[0] else _SIGNED.search(line[0])
        name = town_of_title(signed[1]) if signed else None
        if signed and name and not any(name.endswith(ours) for ours in own if ours):
            start = line.start() + line[0].index(name, signed.start(1))
            yield TextEdit(
                start=start, end=start + len(name), text=name, is_open=True, why=NOT_OURS
            )


def short_name_pattern(writer: str | None, town: str) -> re.Pattern[str] | None:
    """Return a pattern for another town's name without its suffix (柳泉 for 柳泉镇), or None.

    It may be an ordinary word, so matches are flagged instead of replaced.
    """
    stem = re.sub(f"{_KIND}$", "", writer or "")
    return re.compile(f"{re.escape(stem)}(?!{_KIND})") if stem and stem not in town else None
