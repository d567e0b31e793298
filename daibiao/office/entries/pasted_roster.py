"""Read deputies from a list pasted from a chat: 第一小组：张建军、李秀英、王强."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from daibiao.core.people.models.mandates import Level, Mandate, Sex
from daibiao.core.people.queries import usual_level
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.standing import Standing
from daibiao.lib.personal_numbers import NumberKind, has_mobile, replace_numbers
from daibiao.lib.refusal import Refused
from daibiao.lib.surnames import SURNAMES

MAX_NAMES = 300
USUAL_NAME_LENGTH = 3
LEADER, VICE = "组长", "副组长"
_ROLES = {LEADER: LEADER, VICE: VICE, "成员": "", "组员": ""}
_LEVELS = {"省": Level.PROVINCE, "市": Level.CITY, "县": Level.COUNTY, "区": Level.COUNTY}
_LEVELS |= dict.fromkeys("镇乡", Level.TOWNSHIP)
_LEVEL = re.compile("([省市县区镇乡])级?(?:人大)?代表")
_GROUP = re.compile(r"[^\W_]{1,18}小组|第?[一二三四五六七八九十\d]{1,3}组")
_COUNT = re.compile(r"共?\d+[人名位]|\d{1,3}")
_NAME = re.compile(r"[\u4e00-\u9fff]{2,4}|[\u4e00-\u9fff]{1,8}(?:·[\u4e00-\u9fff]{1,8})+")
_NUMBERING = re.compile(r"(?<![\d第])\d{1,3}[.．、)）]|[①-⑳]")
# 王　强: lists pad a name of two characters to the width of three.
_PADDED_NAME = re.compile(
    r"(?<![^\s、，,：:；;])([^\W\d男女]) +([^\W\d男女])(?![^\s、，,；;（(。])"
)
_BREAKS = r"\s、，,；;。：:（()）/"
# A bracket's contents; or a word, perhaps with a colon. A telephone number may cling to a name.
_TOKEN = re.compile(rf"[（(]([^（()）]*)[）)]|([^{_BREAKS}\d]+(?=1\d{{10}})|[^{_BREAKS}]+)([：:])?")


@dataclass(frozen=True)
class PastedDeputy:
    """One name with what stood around it."""

    name: str
    level: Level | None = None
    group: str = ""
    role: str = ""
    village: str = ""
    sex: str = ""
    phone: str = ""
    remark: str = ""

    @property
    def is_doubtful(self) -> bool:
        """Whether it may be a word rather than a name: it is long, or has no usual surname."""
        is_usual = len(self.name) <= USUAL_NAME_LENGTH and self.name.startswith(tuple(SURNAMES))
        return "·" not in self.name and not is_usual


@dataclass
class PastedRoster:
    """`unread` are the words that are neither a name nor a detail of one."""

    deputies: list[PastedDeputy] = field(default_factory=list)
    unread: list[str] = field(default_factory=list)


def parse_roster(text: str, town: Township) -> PastedRoster:
    """Return the deputies in the text's order. Raises Refused if there are none or too many."""
    villages = set(Village.objects.filter(township=town).values_list("name", flat=True))
    roster, heading = PastedRoster(), PastedDeputy("")
    plain = replace_numbers(text, {NumberKind.MOBILE}, lambda found: found.digits)
    for line in plain.replace("\u3000", " ").splitlines():
        heading = _read_line(line, replace(heading, role=""), villages, roster)
        if len(roster.deputies) > MAX_NAMES:
            raise Refused(f"一次最多粘贴{MAX_NAMES}人，请分几次，或者导入 Excel。")
    if not roster.deputies:
        raise Refused("没有认出姓名。请写成：第一小组：张建军、李秀英、王强。")
    return roster


def _read_line(
    line: str, heading: PastedDeputy, villages: Collection[str], roster: PastedRoster
) -> PastedDeputy:
    """Add the line's deputies to the roster, and return the heading that holds after it."""
    deputies, earlier = roster.deputies, len(roster.deputies)
    tokens = _TOKEN.findall(_PADDED_NAME.sub(r"\1\2", _NUMBERING.sub(" ", line)))
    first_detail = _detail(tokens[0][1], villages) if tokens else {}
    if "level" in first_detail:  # 县代表： begins a list of its own, outside the groups
        heading = replace(heading, group="", village="")
    for number, (bracket, word, colon) in enumerate(tokens, 1):
        is_after_name = len(deputies) > earlier and not colon
        for piece in _pieces(bracket or word):
            detail = _detail(piece, villages)
            # In a line that begins with a group, the next group is a heading too.
            is_last = number == len(tokens)
            is_heading = not (bracket or is_last) and detail.keys() & {"role", *first_detail}
            if detail and is_after_name and not is_heading:
                deputies[-1] = replace(deputies[-1], **detail)
            elif detail and not detail.keys() & {"sex", "phone"}:
                heading = replace(heading, **detail)
            elif bracket and is_after_name:
                deputies[-1] = replace(
                    deputies[-1], remark=f"{deputies[-1].remark} {piece}".strip()
                )
            elif _NAME.fullmatch(piece) and not (colon or bracket):
                deputies.append(replace(heading, name=piece))
                heading = replace(heading, role="") if heading.role == LEADER else heading
            else:
                roster.unread.append(piece)
    return heading


def _pieces(text: str) -> list[str]:
    """Return the words, without head counts and serial numbers."""
    return [piece for piece in re.findall(r"[^\s、，,]+", text) if not _COUNT.fullmatch(piece)]


def _detail(word: str, villages: Collection[str]) -> dict[str, Any]:
    """Return the field that a word gives, or nothing."""
    if level := _LEVEL.fullmatch(word):
        return {"level": _LEVELS[level[1]]}
    candidates = {
        "role": _ROLES.get(word),
        "sex": word if word in Sex.labels else None,
        "village": next((v for v in (word, f"{word}村", f"{word}社区") if v in villages), None),
        "group": word if _GROUP.fullmatch(word) else None,
        "phone": word if word.isdecimal() and has_mobile(word) else None,
    }
    return {name: value for name, value in candidates.items() if value is not None}


def roster_rows(deputies: Sequence[PastedDeputy], town: Township) -> list[list[str]]:
    """Return the deputies as the rows of a roster under its headings, without empty columns."""
    seats = Mandate.objects.filter(
        person__township=town, standing=Standing.CONFIRMED, ended_on=None
    )
    # A list of groups names a county's deputy without the level; that is no second seat.
    listed, usual = set(seats.values_list("person__name", "level")), usual_level(town)
    levels = dict(listed) | {name: level for name, level in listed if level == usual}
    columns = {
        "姓名": [one.name for one in deputies],
        "代表层级": [
            str(Level(one.level or levels.get(one.name, usual)).label) for one in deputies
        ],
        "代表小组": [one.group for one in deputies],
        "性别": [one.sex for one in deputies],
        "所在村": [one.village for one in deputies],
        "联系电话": [one.phone for one in deputies],
        "备注": ["；".join(filter(None, (one.role, one.remark))) for one in deputies],
    }
    filled = ([heading, *cells] for heading, cells in columns.items() if any(cells))
    return [[*row] for row in zip(*filled, strict=True)]
