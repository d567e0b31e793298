"""The desk's menu: the pages that an office uses. A new page needs one line here."""

import functools
from collections.abc import Set
from dataclasses import dataclass

from django.core.cache import cache
from django.http import HttpRequest
from django.urls import NoReverseMatch, reverse

from daibiao.core.places.models import Township
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.access import Desk
from daibiao.web.desk.usage import ELECTIONS, find_recorded, shown_when_empty, usage_key
from daibiao.web.site import site_url

CACHE_SECONDS = 60
MAX_UNFOLDED = 17  # the lines of a new office, which about fill a screen of 768 pixels
PHONES = "phones"
ANY_RECORD = "any-record"


@dataclass(frozen=True)
class MenuPart:
    """One page of the menu; `view` is its URL name and arguments.

    It is shown once the office uses one of its `needs`: registers, the features of `usage.py`,
    PHONES or ANY_RECORD. The search always finds it, also by `keywords`.
    """

    label: str
    view: tuple[str, ...]
    needs: tuple[str, ...] = ()
    for_writers: bool = False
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
    """`around` lists the URL prefixes of pages that belong here but have no menu line.

    A section without a `label` has no heading: its pages share one line that is never folded.
    """

    label: str
    icon: str
    parts: tuple[MenuPart, ...]
    around: tuple[str, ...] = ()


def part(
    label: str, *view: str, needs: str = "", for_writers: bool = False, keywords: str = ""
) -> MenuPart:
    return MenuPart(label, view, tuple(needs.split()), for_writers, keywords)


def _register(slug: str) -> MenuPart:
    return part(BY_SLUG[slug].label, "register", slug, needs=slug)


def _register_prefixes(*slugs: str) -> tuple[str, ...]:
    return tuple(f"/registers/{slug}/" for slug in slugs)


MENU = (
    MenuSection(
        "",
        "desk",
        (part("工作台", "home"), part("消息", "notices", needs=PHONES)),
        around=("/due/",),
    ),
    MenuSection(
        "登记",
        "list",
        (
            part("记一次活动", "paste", for_writers=True),
            *map(_register, ("opinions", "suggestions", "receptions", "visits")),
            *map(_register, ("activities", "trainings", "disputes", "households")),
            part("全部台账", "registers"),
            part("导入 Excel", "import"),
        ),
        around=("/opinions/", "/households/", "/promises/"),
    ),
    MenuSection(
        "会议",
        "meeting",
        (
            *map(_register, ("sessions", "presidium-meetings")),
            part("换届选举", "elections", needs=ELECTIONS),
        ),
        around=("/meetings/", *_register_prefixes("attendance", "bills")),
    ),
    MenuSection(
        "监督",
        "eye",
        (
            part("交办事项", "supervision", keywords="监督 审议意见书 交办函 验收销号 回头看"),
            _register("inspections"),
            part(
                "述职评议",
                "rating-new",
                "deputy-reports",
                needs="deputy-reports appraisals",
                keywords="代表述职会 工作评议会 测评票 计票单 反馈函 民生实事年终测评 年底测评",
            ),
            _register("livelihood-projects"),
        ),
        around=(
            "/ratings/",
            *_register_prefixes(
                "findings",
                "supervised-projects",
                "special-reports",
                "appraisals",
                "inquiries",
                "fiscal-lines",
            ),
        ),
    ),
    MenuSection(
        "代表",
        "person",
        (
            _register("deputies"),
            _register("groups"),
            part("履职档案", "dossiers", needs="activities trainings inspections"),
            part("代表之家", "homes"),
            part(BY_SLUG["funds"].label, "register", "funds", needs="funds budgets"),
            part("误工补贴", "period-pay", keywords="按期发放 签领表 银行代发表"),
            part("通知和资料", "distributing", needs=f"{PHONES} announcements", for_writers=True),
        ),
        around=_register_prefixes(
            *("districts", "mandate-changes", "deputy-reports", "awards", "posts"),
            *("homes", "equipment", "house-rules", "wall-boards", "budgets", "subsidies"),
        ),
    ),
    MenuSection(
        "报告",
        "report",
        (
            part("文稿", "report", keywords="年度报告 模板 核对"),
            part("统计数据", "figures"),
            part("统计图表", "charts", needs=ANY_RECORD, keywords="图表 走势 大屏"),
            part(
                "迎检台账",
                "binder",
                needs=ANY_RECORD,
                keywords="年终考核 考评细则 检查 归档 装订 装盒",
            ),
            part("年度计划", "plans", needs="plan-items"),
            _register("party-support"),
            part("县里的通知", "above-notices", needs="circulars"),
            part("上报文件", "sealed-files", needs="submissions"),
        ),
        around=(
            *("/evidence/", "/calendar/"),
            *_register_prefixes("plan-items", "village-plans"),
        ),
    ),
)
_NEEDS = sorted(
    {need for section in MENU for one in section.parts for need in one.needs} - {PHONES, ANY_RECORD}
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
    is_open: bool


def build_menu(desk: Desk, request: HttpRequest) -> tuple[OpenMenuSection, ...]:
    """Return the user's menu: a short one unfolded, a long one open at the current page.

    Beside a single record it is folded, so that the record's next step stands out.
    """
    is_record = request.resolver_match is not None and request.resolver_match.url_name == "row"
    used = _used_by(desk.town) | ({PHONES} if site_url(request) else set())
    shown = [(entry, [one for one in entry.parts if _is_shown(one, desk, used)]) for entry in MENU]
    is_short = sum(len(parts) for _, parts in shown) <= MAX_UNFOLDED
    current_prefix = _longest_prefix(request.path)
    return tuple(
        OpenMenuSection(
            entry.label,
            entry.icon,
            tuple(_line(part, current_prefix, request.path) for part in parts),
            is_here=(is_here := current_prefix in _url_prefixes(entry)),
            is_open=(is_here or is_short) and not is_record,
        )
        for entry, parts in shown
    )


def _is_shown(menu_part: MenuPart, desk: Desk, used: Set[str]) -> bool:
    is_used = not menu_part.needs or not used.isdisjoint(menu_part.needs)
    return is_used and (desk.may_write or not menu_part.for_writers)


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


def _used_by(town: Township) -> frozenset[str]:
    """Events are entered through 记一次活动, so their list waits for its first record."""
    recorded = cache.get_or_set(usage_key(town), lambda: find_recorded(town, _NEEDS), CACHE_SECONDS)
    used = recorded | {ANY_RECORD} if recorded else frozenset()
    return used | (shown_when_empty(town) - {"activities"})
