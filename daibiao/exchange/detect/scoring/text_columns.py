"""Assigns unknown text columns to places, people in charge and similarly named fields."""

from __future__ import annotations

import re

from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.fitting import Samples
from daibiao.lib.surnames import may_be_a_name
from daibiao.reading.headings import Heading
from daibiao.reading.schemas import Field
from daibiao.reading.similarity import same_head_similarity
from daibiao.registers.columns import Kind

_PLACE = re.compile(r"(?:^|_)(?:place|address)$")
_IN_CHARGE = re.compile(r"^(?:责任|负责)")
_PARTS = re.compile(r"[、，,；;和及\s]+")
_PLACE_NAME = re.compile(
    r".+(?:[村组社屯队镇乡]|社区|嘎查|之家|代表家|[^大专国]家|机关|院内?|场|园|站点?|[学农党]校|室|中心|库|渠|河|路|厂|基地|广场|会场|礼堂)"
)
_POST_OR_UNIT = re.compile(
    r".{0,6}(?:主席团?|书记|主任|[镇乡村组所站队]长|委员会?|文书|秘书|干[事部]|专干|会计|助理|人大办?|小组|联络员|代表"
    r"|[党村]委|办公室|政府|支部|[所站局办])"
)
MIN_CELLS = 4
MIN_MATCHING_SHARE = 0.9
MIN_SIMILARITY = 0.7


def assign_texts(match: Match, cells: dict[int, Samples], unknown: list[Heading]) -> None:
    """Assign each free text field its column, where exactly one fits."""
    texts = [f for f in match.open if f.kind is Kind.TEXT and not f.name.endswith("remark")]
    text_headings = [
        h for h in unknown if h in match.rest and len(cells[h.column].texts.cells) >= MIN_CELLS
    ]
    places = [field for field in texts if _PLACE.search(field.name)]
    if not any(field.kind in (Kind.VILLAGE, Kind.HOME) for field in match.open):
        _assign_if_unique(
            match, places, [h for h in text_headings if _mostly_match(_PLACE_NAME, cells[h.column])]
        )
    charged = [field for field in texts if any(map(_IN_CHARGE.match, field.words))]
    _assign_if_unique(
        match, charged, [h for h in text_headings if _mostly_match(_POST_OR_UNIT, cells[h.column])]
    )
    for field in [field for field in texts if field in match.open]:
        similar = [
            h
            for h in text_headings
            if same_head_similarity(h.spellings[-1], field.words) >= MIN_SIMILARITY
        ]
        _assign_if_unique(match, [field], [h for h in similar if not h.text.endswith("状态")])


def _assign_if_unique(match: Match, fields: list[Field], headings: list[Heading]) -> None:
    headings = [heading for heading in headings if heading in match.rest]
    if len(fields) == len(headings) == 1:
        match.find(fields[0], headings[0])


def _mostly_match(pattern: re.Pattern[str], sample: Samples) -> bool:
    """Whether nearly all cells match the pattern; a personal name may replace a post."""
    fits = [
        all(
            pattern.fullmatch(part) or (pattern is _POST_OR_UNIT and may_be_a_name(part))
            for part in _PARTS.split(str(cell).strip())
            if part
        )
        for cell in sample.cells
    ]
    return sum(fits) >= MIN_MATCHING_SHARE * len(fits)
