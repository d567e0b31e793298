"""Rewrite a county's wording as a town's. Replacements have equal length, so offsets hold."""

import re

from daibiao.text.prose.segmentation import STATEMENT

COUNTY_TO_TOWN = (
    ("全县共有乡镇人大", "全镇共有本镇人大"),
    ("乡镇人大代表", "本镇人大代表"),
    ("各乡镇人大", "全镇镇人大"),
    ("乡镇人大", "本级人大"),
    ("各乡镇", "全镇各"),
    ("全县", "全镇"),
    ("我县", "我镇"),
)
COMMITTEE_TO_PRESIDIUM = (("县人大常委会", "镇人大主席团"), ("县人大", "镇人大"))
_QUANTITY = re.compile(r"(?:\d|[XxＸ×＿_]{2,})\s?(?![\s年月日\d.XxＸ×＿_])")


def to_town_wording(text: str) -> str:
    """Rewrite a county's text in a town's words (全县 → 全镇), keeping its length.

    县人大常委会 is kept in a sentence with a number: that is the committee's count, not a sum of
    its towns.
    """
    for county, town in COUNTY_TO_TOWN:
        text = text.replace(county, town)
    return STATEMENT.sub(_replace_committee, text)


def _replace_committee(match: re.Match[str]) -> str:
    sentence = match[0]
    if not _QUANTITY.search(sentence):
        for county, town in COMMITTEE_TO_PRESIDIUM:
            sentence = sentence.replace(county, town)
    return sentence
