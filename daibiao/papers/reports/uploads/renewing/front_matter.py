"""Flag a past report's speaker, document number and dates, which the registers do not give."""

import re
from collections.abc import Iterator
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.papers.reports.uploads.renewing.years import format_year_like
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.documents.paper import Part
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.times import SESSION, year_of
from daibiao.text.prose.lexicon.vocabulary import Names
from daibiao.text.prose.reported_year import YEAR

_SPEAKER = lazy_re(
    r"^[ \u3000]*(?:(?:报告|汇报|发言)人：)?"
    r"[\u4e00-\u9fff]{2,20}(?:主席|主任)[ \u3000]+([\u4e00-\u9fff·]{2,8})[ \u3000]*$",
    re.MULTILINE,
)
_A_NAME = lazy_re(r"[ \u3000]*([\u4e00-\u9fff·]{2,8})(?<![团会府大办稿])[ \u3000]*")
_SIGNED_ON = lazy_re(rf"^[ \u3000]*({YEAR.pattern}年[^年\n]{{2,6}}日)\s*\Z", re.MULTILINE)
_PRINTED_ON = lazy_re(rf"({YEAR.pattern}年[^年\n]{{2,6}}日)\s*印[发制]?\s*$", re.MULTILINE)
_READ_OUT_ON = lazy_re(
    rf"^[ \u3000（(]*({YEAR.pattern}年[^年\n]{{1,3}}月(?:[^年\n]{{1,3}}日)?)[）) \u3000]*$",
    re.MULTILINE,
)
# ——2024年12月20日在主席团第六次会议上, 填报日期：2024年12月15日
_DELIVERY_DATE = lazy_re(
    rf"(?:^[ \u3000]*[—－–-]{{1,2}}|(?:填[报表]|制表|汇报)(?:日期|时间)[：:\t])"
    rf"({YEAR.pattern}年[^年\n]{{2,6}}日)"
    rf"(?![^，。\n]{{0,12}}{SESSION})",
    re.MULTILINE,
)
_WITH_DOTS = lazy_re(r"(?<![\d.])((20\d\d)[./-]\d{1,2}[./-]\d{1,2})(?![\d.])")
_A_NUMBER = lazy_re(r"(?<=[\u4e00-\u9fff])([〔\[【（(](20\d\d)[〕\]】）)]第?\d{1,4}号)")
# 镇十九届人大三次 / 会议材料之六: a session whose name is broken, and the paper's place in it
_IN_THE_CORNER = lazy_re(
    r"(第?[\d一二三四五六七八九十]{1,3}次(?=\s*$)|之[\d一二三四五六七八九十]{1,3}|[（(][\d一二三四五六七八九十]{1,3}[）)])"
)
# ——在镇人大主席团第六次会议上: `sessions.py` knows the congress's own sittings only
_DELIVERY_MEETING = lazy_re(
    r"^[ \u3000—－–（(-]*[^，。\n]{0,20}在[^，。\n]{0,20}(?:主席团|常委会|工委)"
    r"(第?[\d一二三四五六七八九十]{1,3}次(?:全体|[（(]?扩大[）)]?)?会议)上[）)]?\s*$",
    re.MULTILINE,
)
_LINE = lazy_re(r"^.*\S.*$", re.MULTILINE)
_OPENING_CHARS = 200


def opening_edits(text: str, year: int, names: Names) -> Iterator[TextEdit]:
    """Yield edits that flag a past report's document number, dates, and an unknown speaker."""
    old = parse(text).reported_year()
    if old is None or old == year:
        return
    alone = (_A_NAME.fullmatch(text, *line.span()) for line in _lines(text, Part.SUBTITLE))
    speaker = _SPEAKER.search(text, 0, _OPENING_CHARS) or next(filter(None, alone), None)
    if speaker and names and f"代表{speaker[1]}" not in names:
        yield _open_edit(speaker, "台账里没有这位代表，请写明由谁报告")
    for pattern, why in ((_A_NUMBER, "这是去年的文号，请写今年的"), (_WITH_DOTS, "请写明是哪一天")):
        yield from (
            _open_edit(match, why) for match in pattern.finditer(text) if int(match[2]) >= old
        )
    for sitting in _DELIVERY_MEETING.finditer(
        text, 0, text.find("\n", _OPENING_CHARS) + 1 or len(text)
    ):
        yield _open_edit(sitting, "这是去年的会次，请写今年的")
    for corner in _lines(text, Part.CORNER):
        counts = _IN_THE_CORNER.finditer(text, *corner.span())
        yield from (_open_edit(count, "这是去年的会次或材料编号，请写今年的") for count in counts)
    days = (
        *_signed_on(text),
        _READ_OUT_ON.search(text, 0, _OPENING_CHARS),
        *_DELIVERY_DATE.finditer(text),
        _SIGNED_ON.search(text),
        _PRINTED_ON.search(text),
    )
    for day in {day.span(1): day for day in days if day}.values():
        if (named := year_of(day[2])) in {old, old + 1}:
            moved = format_year_like(day[2], year + named - old) + day[1][len(day[2]) :]
            yield replace(_open_edit(day, "请写明是哪一天"), text=moved)


def _signed_on(text: str) -> Iterator[re.Match[str]]:
    """Yield the match of each date line below a signature, even if attachments follow."""
    days = (_READ_OUT_ON.match(text, *line.span()) for line in _lines(text, Part.ISSUED_ON))
    return filter(None, days)


def _lines(text: str, wanted: Part) -> Iterator[re.Match[str]]:
    lines = list(_LINE.finditer(text))
    parts = classify_lines([line[0] for line in lines])
    return (line for part, line in zip(parts, lines, strict=True) if part == wanted)


def _open_edit(match: re.Match[str], why: str) -> TextEdit:
    start, end = match.span(1)
    return TextEdit(start=start, end=end, text=match[1], is_open=True, why=why)
