"""The model of a home's wall: five boards and a name strip, with only what may hang in public."""

from dataclasses import dataclass, field
from enum import StrEnum

from daibiao.lib.office_wording import Wording


class BoardKind(StrEnum):
    """In the order in which they hang. The values are stored, and are typed after `--without`."""

    ROSTER = "deputies"
    PLAN = "plan"
    RULES = "rules"
    OPINIONS = "opinions"
    WORK = "work"
    STRIP = "strip"

    @property
    def label(self) -> str:
        return _TITLES[self]


_TITLES = {
    BoardKind.ROSTER: "代表公示栏",
    BoardKind.PLAN: "年度活动计划",
    BoardKind.RULES: "工作制度",
    BoardKind.OPINIONS: "群众意见办理",
    BoardKind.WORK: "代表履职情况",
    BoardKind.STRIP: "名称横幅",
}


@dataclass(frozen=True)
class Count:
    """A number with its words; `code` is that of its figure, if it is one."""

    label: str
    number: int
    unit: str
    code: str = ""


@dataclass(frozen=True, kw_only=True)
class Deputy:
    """`phone` and `portrait`, the digest of the JPEG `photo`, only where the deputy agreed.

    `upper` names the seats above the office's own: 县代表.
    """

    name: str
    mandate: str
    upper: str = ""
    group: str = ""
    role: str = ""
    post: str = ""
    village: str = ""
    households: int = 0
    phone: str = ""
    portrait: str = ""
    photo: bytes = b""


@dataclass(frozen=True)
class Roster:
    """The deputies of one group stand together. `group` names the one that they make up, whole."""

    deputies: tuple[Deputy, ...]
    counts: tuple[Count, ...] = ()
    group: str = ""


@dataclass(frozen=True)
class PlanLine:
    when: str
    what: str
    where: str = ""


@dataclass(frozen=True)
class DutyDay:
    """A reception day of the plan's year, with the names of those on duty."""

    month: int
    day: int
    names: tuple[str, ...]


@dataclass(frozen=True)
class Plan:
    """`note` says when and where the receptions are."""

    year: int
    heading: str
    lines: tuple[PlanLine, ...]
    days: tuple[DutyDay, ...]
    note: str = ""


@dataclass(frozen=True)
class Rule:
    name: str
    lines: tuple[str, ...]


@dataclass(frozen=True)
class Rules:
    rules: tuple[Rule, ...]


@dataclass(frozen=True)
class Opinions:
    """`ways` are pairs such as 打电话 and the number; `address` is what the QR code opens."""

    ways: tuple[tuple[str, str], ...]
    address: str = ""


@dataclass(frozen=True)
class Deed:
    title: str
    detail: str = ""


@dataclass(frozen=True)
class Work:
    year: int
    heading: str
    counts: tuple[Count, ...]
    deeds: tuple[Deed, ...]


@dataclass(frozen=True)
class Strip:
    name: str


Content = Roster | Plan | Rules | Opinions | Work | Strip


@dataclass(frozen=True, kw_only=True)
class Board:
    """`home` stands above the title; `issuer` and `edition` stand at the foot."""

    kind: BoardKind
    home: str
    content: Content
    issuer: str = ""
    edition: str = ""
    wording: Wording = field(default_factory=Wording)
