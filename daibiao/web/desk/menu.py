"""The desk's menu: eight sections with their links. A new page needs one line here."""

from __future__ import annotations

import functools
from dataclasses import dataclass

from django.core.cache import cache
from django.http import HttpRequest
from django.urls import NoReverseMatch, reverse

from daibiao.places.models import Township
from daibiao.web.desk.access import Desk
from daibiao.web.desk.onboarding import get_progress

CACHE_SECONDS = 60  # seconds


@dataclass(frozen=True)
class MenuPart:
    """One page of the menu; `view` is its URL name and arguments.

    The search also finds it by `keywords`.
    """

    label: str
    view: tuple[str, ...]
    only_for: str = ""
    keywords: str = ""

    @property
    def address(self) -> str:
        """The URL, or "" if the view does not exist."""
        return _address(self.view)


@functools.cache
def _address(view: tuple[str, ...]) -> str:
    """Reverse a view, or return "". Cached, because every page renders the whole menu."""
    try:
        return reverse(view[0], args=view[1:])
    except NoReverseMatch:
        return ""


@dataclass(frozen=True)
class MenuSection:
    """`around` lists the URL prefixes of pages that belong here but have no menu line."""

    label: str
    icon: str
    parts: tuple[MenuPart, ...]
    around: tuple[str, ...] = ()


def part(label: str, *view: str, only_for: str = "", keywords: str = "") -> MenuPart:
    return MenuPart(label, view, only_for, keywords)


def _register_prefixes(*slugs: str) -> tuple[str, ...]:
    return tuple(f"/registers/{slug}/" for slug in slugs)


MENU = (
    MenuSection(
        "今天",
        "desk",
        (
            part("工作台", "home"),
            part("消息", "notices"),
            part("到期提醒", "dues"),
            part("起步", "first-day", only_for="beginners"),
        ),
    ),
    MenuSection(
        "台账",
        "list",
        (
            part("记一次活动", "paste", only_for="writers"),
            part("群众意见", "register", "opinions"),
            part("代表活动", "register", "activities"),
            part("学习培训", "register", "trainings"),
            part("接待日", "register", "receptions"),
            part("走访联系户", "register", "visits"),
            part("联系户发展", "household-trends"),
            part("矛盾纠纷", "register", "disputes"),
            part("全部台账", "registers"),
            part("导入 Excel", "import"),
        ),
        around=("/opinions/", "/households/"),
    ),
    MenuSection(
        "办理",
        "flow",
        (
            part("代表建议", "register", "suggestions"),
            part("待反馈", "telling", only_for="writers"),
            part("承诺跟踪", "promises"),
            part("查摆整改", "register", "findings"),
        ),
    ),
    MenuSection(
        "会议",
        "meeting",
        (
            part("人代会", "register", "sessions"),
            part("主席团会议", "register", "presidium-meetings"),
            part(
                "述职评议",
                "rating-new",
                "deputy-reports",
                keywords="代表述职会 工作评议会 测评票 计票单 反馈函 民生实事年终测评 年底测评",
            ),
            part("民生实事票决", "register", "livelihood-projects"),
            part("换届选举", "elections"),
        ),
        around=(
            "/meetings/",
            "/ratings/",
            *_register_prefixes(
                "attendance", "bills", "special-reports", "appraisals", "inquiries", "fiscal-lines"
            ),
        ),
    ),
    MenuSection(
        "代表",
        "person",
        (
            part("履职档案", "dossiers"),
            part("通知和资料", "distributing", only_for="writers"),
            part("代表名册", "register", "deputies"),
            part("代表小组", "register", "groups"),
        ),
        around=_register_prefixes(
            "districts", "mandate-changes", "deputy-reports", "awards", "posts"
        ),
    ),
    MenuSection(
        "代表之家",
        "house",
        (part("各代表之家", "homes"), part("上墙展板", "register", "wall-boards")),
        around=_register_prefixes("homes", "equipment", "house-rules"),
    ),
    MenuSection(
        "计划",
        "plan",
        (part("年度计划", "plans"), part("日历", "calendar")),
        around=_register_prefixes("plan-items", "village-plans"),
    ),
    MenuSection(
        "报告",
        "report",
        (
            part("年度报告", "report"),
            part("统计数据", "figures"),
            part("统计图表", "charts"),
            part("上级报表", "report-tables"),
            part("迎检台账", "binder", keywords="年终考核 考评细则 检查 归档 装订 装盒"),
            part("县里的通知", "above-notices"),
            part("上报文件", "sealed-files"),
        ),
        around=("/evidence/",),
    ),
)


@dataclass(frozen=True)
class MenuLink:
    """A part as it is shown; `current` is what `aria-current` says of it."""

    label: str
    address: str
    current: str


@dataclass(frozen=True)
class OpenMenuSection:
    label: str
    icon: str
    lines: tuple[MenuLink, ...]
    is_here: bool


def build_menu(desk: Desk, request: HttpRequest) -> tuple[OpenMenuSection, ...]:
    """Return the user's menu, with the current page's section open."""
    groups = _audiences_of(desk)
    shown = [(entry, [part for part in entry.parts if part.only_for in groups]) for entry in MENU]
    current_prefix = _longest_prefix(request.path)
    return tuple(
        OpenMenuSection(
            entry.label,
            entry.icon,
            tuple(_line(part, current_prefix, request.path) for part in parts if part.address),
            is_here=any(current_prefix == start for start in _url_prefixes(entry)),
        )
        for entry, parts in shown
    )


@functools.cache
def _url_prefixes(entry: MenuSection) -> tuple[str, ...]:
    return (*(part.address for part in entry.parts if part.address), *entry.around)


def _longest_prefix(path: str) -> str:
    """Return the longest menu URL that the path starts with; `/` matches only itself."""
    prefixes = [start for entry in MENU for start in _url_prefixes(entry)]
    matching = [
        start for start in prefixes if path == start or (start != "/" and path.startswith(start))
    ]
    return max(matching, key=len, default="")


def _line(menu_part: MenuPart, current_prefix: str, path: str) -> MenuLink:
    inside = menu_part.address == current_prefix
    current = "page" if menu_part.address == path else "true" if inside else ""
    return MenuLink(menu_part.label, menu_part.address, current)


def _audiences_of(desk: Desk) -> set[str]:
    if not desk.may_write:
        return {""}
    return {"", "writers"} if _is_set_up(desk.town) else {"", "writers", "beginners"}


def _is_set_up(town: Township) -> bool:
    """Return whether onboarding is finished; cached briefly, as every page needs it."""
    return bool(
        cache.get_or_set(f"set-up:{town.pk}", lambda: get_progress(town).is_finished, CACHE_SECONDS)
    )
