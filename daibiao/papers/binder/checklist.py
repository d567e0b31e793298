"""Parse and format an inspection checklist: its items, and the records that prove each.

It is edited as text. A line without a colon is a part's heading; any other is an item:
主席团会议：主席团会议记录，至少4次
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from difflib import get_close_matches
from itertools import groupby
from typing import Any

from daibiao.lib.refusal import Refused
from daibiao.records.catalogue import REGISTERS

DOSSIERS = "dossiers"
# By the form of a report. A news item is bound with its event.
PAPERS = {
    "paper:presidium": "主席团工作报告",
    "paper:street": "人大工委工作报告",
    "paper:briefing": "工作汇报",
    "paper:summary": "工作总结",
    "paper:half-year": "半年总结",
    "paper:suggestions": "建议办理情况报告",
    "paper:inspection": "视察调研报告",
    "paper:deputy": "述职报告",
    "paper:term": "五年工作回顾",
}
FOLLOW_UPS = "follow-ups"
PROOF_NAMES = {
    **{register.slug: register.name for register in REGISTERS},
    **PAPERS,
    DOSSIERS: "履职登记表",
    FOLLOW_UPS: "交办事项台账",
}
_PROOFS_BY_NAME = {register.subject: register.slug for register in REGISTERS} | {
    name: proof for proof, name in PROOF_NAMES.items()
}
MAX_ITEMS = 100
MAX_HEADING_LENGTH = 60
_COLON = re.compile("[:：]")
_SEPARATORS = re.compile(r"[、，,；;。\s]+")
_LEAST = re.compile(
    r"(?:至少|不少于)\s*(\d{1,4})(?!\d)\s*([次条件份期个项人名场](?![^、，,；;。\s]))?"
)

EXAMPLE = """
一、党委重视
党委研究人大工作：党委保障，至少1次
经费保障：活动经费预算、活动经费台账
二、监督工作
听取专项工作报告：专项工作报告台账
视察调研和执法检查：视察调研登记簿、视察调研报告
评议测评：评议测评记录
民生实事和重点项目：民生实事项目、重点项目监督
三、协助县人大常委会工作
传达落实上级部署：上级来文传达登记、专项活动
四、人代会和主席团
人民代表大会会议：人代会，至少1次
主席团会议：主席团会议记录，至少4次
主席团工作报告：主席团工作报告
五、代表工作
代表小组和活动：代表小组、代表活动登记簿
学习培训：学习培训登记簿
接待和联系选民：接待日安排、联系选民登记簿
群众意见办理：群众意见登记簿
议案建议办理：议案登记、代表建议办理台账、建议办理情况报告
代表述职：述职登记
代表履职档案：履职登记表
六、宣传工作
简报信息：简报信息登记
七、自身建设
年度计划：年度工作计划
年度总结：工作总结
代表之家建设：代表之家登记、设施配备、制度上墙
制度建设：制度汇编
"""
STREET_EXAMPLE = re.sub(
    "(?s)四、.*(?=五、)",
    "四、工委会议和报告\n工委会议：主席团会议记录\n向常委会报告工作：人大工委工作报告\n",
    EXAMPLE.replace("党委重视", "党工委重视")
    .replace("党委研究", "党工委研究")
    .replace(
        "议案建议办理：议案登记、代表建议办理台账、建议办理情况报告", "建议办理：代表建议办理台账"
    ),
)


class InvalidChecklist(Refused):
    """The text is no checklist; the message names the line."""


@dataclass(frozen=True)
class Item:
    """One requirement of an inspection checklist, with the documents that prove it.

    `proofs` are keys of PROOF_NAMES, and may be empty. `least` is the minimum count of their
    records together, in `unit`.
    """

    part: str
    heading: str
    proofs: tuple[str, ...]
    least: int = 0
    unit: str = ""


def parse_checklist(text: str) -> list[Item]:
    """Return the items of an edited text. Raises InvalidChecklist."""
    items: list[Item] = []
    part, empty_part = "", 0
    for number, line in enumerate(text.splitlines(), 1):
        *headings, proofs = _COLON.split(line)
        heading = ("：".join(headings) if headings else line).strip()
        if not line.strip():
            continue
        if not 0 < len(heading) <= MAX_HEADING_LENGTH:
            raise InvalidChecklist(f"第{number}行：请写一个标题，不超过{MAX_HEADING_LENGTH}个字。")
        if headings:
            items.append(_parse_item(part, heading, proofs, number))
            empty_part = 0
        elif empty_part:
            break
        else:
            part, empty_part = heading, number
    if empty_part:
        raise InvalidChecklist(
            f"第{empty_part}行“{part}”下面没有条目。它本身是一条的，请在后面加冒号和台账名称。"
        )
    if not 0 < len(items) <= MAX_ITEMS:
        raise InvalidChecklist(f"清单要有1到{MAX_ITEMS}条，如“学习培训：学习培训登记簿”。")
    return items


def _parse_item(part: str, heading: str, text: str, number: int) -> Item:
    least = _LEAST.search(text)
    names = [name for name in _SEPARATORS.split(_LEAST.sub("，", text, count=1)) if name]
    for name in names:
        if name not in _PROOFS_BY_NAME:
            raise InvalidChecklist(f"第{number}行：{_describe_unknown(name)}")
    proofs = tuple(dict.fromkeys(_PROOFS_BY_NAME[name] for name in names))
    if least is None or not int(least[1]):
        return Item(part, heading, proofs)
    return Item(part, heading, proofs, int(least[1]), least[2] or "")


def _describe_unknown(name: str) -> str:
    if name.startswith(("至少", "不少于")):
        return f"看不懂“{name}”。数量请用数字写一遍，如“至少4次”。"
    similar = get_close_matches(name, PROOF_NAMES.values(), n=1, cutoff=0.5)
    advice = f"是不是“{similar[0]}”？" if similar else "请照“可以写的名称”来写。"
    return f"没有叫“{name}”的台账或材料。{advice}"


def format_checklist(items: Sequence[Item]) -> str:
    """Return the text that `parse_checklist` reads as these items."""
    lines = []
    for part, its_items in groupby(items, key=lambda item: item.part):
        if part:
            lines += ["", part]
        for item in its_items:
            names = "、".join(PROOF_NAMES[proof] for proof in item.proofs)
            least = f"至少{item.least}{item.unit}" if item.least else ""
            lines.append(f"{item.heading}：{'，'.join(filter(None, (names, least)))}")
    return "\n".join(lines).strip()


def as_stored(items: Iterable[Item]) -> list[dict[str, Any]]:
    return [asdict(item) | {"proofs": list(item.proofs)} for item in items]


def from_stored(stored: Iterable[dict[str, Any]]) -> list[Item]:
    return [replace(Item(**item), proofs=tuple(item["proofs"])) for item in stored]
