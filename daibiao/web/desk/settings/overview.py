"""The settings index with the state of each section, and the About page."""

from dataclasses import dataclass
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import NoReverseMatch, reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.core.audit.models import Entry
from daibiao.core.people.account_permissions import can_manage_accounts
from daibiao.core.people.models import Role
from daibiao.core.people.visibility import may_see_all
from daibiao.core.places.queries import calendar, parameters
from daibiao.core.registers.id_keys import get_key_ring
from daibiao.ops.backup import rotation
from daibiao.records.homes.queries import standards_for
from daibiao.web.desk.access import Desk, get_desk, may_manage_backups
from daibiao.web.desk.settings.sections import SECTIONS

NOT_PRINTED = "还没有打印，请印两份放进保险柜"


@dataclass(frozen=True)
class SettingsPart:
    """`lacks`: something is still to be filled in."""

    name: str
    icon: str
    address: str
    state: str
    lacks: bool = False


@require_safe
def show_overview(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    groups = (
        ("本乡镇", (_town(desk), *_sections(desk))),
        ("标准和期限", (_standards(desk), _parameters(desk), _holidays())),
        ("账号和系统", tuple(_system(desk))),
    )
    return render(request, "desk/settings/overview.html", {"desk": desk, "groups": groups})


def settings_pages(desk: Desk) -> list[tuple[str, str, str]]:
    """Return the name, address and description of each page that the user may open."""
    own = (
        ("乡镇", "settings-town", "名称 人口 街道 联络站 叫法"),
        ("代表之家标准", "settings-standards", ""),
        ("本地参数", "settings-parameters", "期限 补贴标准"),
        ("节假日", "settings-holidays", "放假 调休"),
        *((section.name, f"settings-{section.slug}", "") for section in SECTIONS),
    )
    return [
        *((name, reverse(view), words) for name, view, words in own),
        *((part.name, part.address, part.state) for part in _system(desk, with_states=False)),
    ]


def _town(desk: Desk) -> SettingsPart:
    town = desk.town
    people = f"，{town.population:,}人" if town.population else "，人口没有填"
    summary = f"{town.county or ''}{town.name}{people}"
    return SettingsPart(
        "乡镇", "flag", reverse("settings-town"), summary, lacks=not town.population
    )


def _sections(desk: Desk) -> list[SettingsPart]:
    parts = []
    for section in SECTIONS:
        count = section.rows(desk.town).count()
        summary = f"{count:,} 项" if count else "还没有填"
        optional = section.slug == "groups"
        address = reverse(f"settings-{section.slug}")
        parts.append(
            SettingsPart(section.name, section.icon, address, summary, not (count or optional))
        )
    return parts


def _standards(desk: Desk) -> SettingsPart:
    names = [row.name for row in standards_for(desk.town)]
    summary = "、".join(names) or "还没有选定建设标准"
    return SettingsPart(
        "代表之家标准", "house", reverse("settings-standards"), summary, lacks=not names
    )


def _parameters(desk: Desk) -> SettingsPart:
    values = parameters(desk.town, timezone.localdate()).values()
    unset = sum(setting.value is None for setting in values)
    local = sum(setting.is_local for setting in values)
    summary = f"本地设定 {local} 项，还空着 {unset} 项"
    return SettingsPart(
        "本地参数", "sliders", reverse("settings-parameters"), summary, lacks=unset > 0
    )


def _holidays() -> SettingsPart:
    known, year = calendar(), timezone.localdate().year
    missing = [y for y in (year, year + 1) if not known.knows(y)]
    summary = f"{missing[0]}年的放假安排还没有录入" if missing else f"已录入到{year + 1}年"
    return SettingsPart(
        "节假日", "calendar", reverse("settings-holidays"), summary, lacks=bool(missing)
    )


def _recovery_code_status() -> str:
    key_ring = get_key_ring()
    if key_ring.current is None:
        return "密钥不在这台电脑上，请录入恢复码"
    return "已打印；换了电脑，在这里录入" if key_ring.is_printed else NOT_PRINTED


def _system(desk: Desk, *, with_states: bool = True) -> list[SettingsPart]:
    parts = []
    is_allowed = {
        "accounts": can_manage_accounts(desk.author),
        "settings-log": can_manage_accounts(desk.author),
        "settings-retention": may_see_all(desk.author, desk.town.pk),
        "settings-hidden-names": may_see_all(desk.author, desk.town.pk),
        "settings-backups": may_manage_backups(desk),
        "settings-id-key": may_manage_backups(desk),
        "settings-second-look": may_manage_backups(desk),
        "settings-model": may_manage_backups(desk),
        "settings-join": desk.identity.role == Role.SYSTEM,
    }
    for name, icon, view, summary in (
        ("账号", "person", "accounts", "登录账号和身份"),
        ("消息渠道", "bell", "settings-channels", "将当天待办发送到邮箱、工作群、手机"),
        ("接口令牌", "link", "tokens", "供其他程序读取台账和登记"),
        ("工作交接", "people", "handover", "换干事时：未办结事项、资料存放、存档"),
        ("访问范围", "qr", "settings-network", "谁能打开本系统，让手机能扫码"),
        ("备份和恢复", "download", "settings-backups", "自动存一份到U盘，或者恢复成以前的样子"),
        ("操作记录", "list", "settings-log", "谁在什么时候做了什么，登录记录"),
        ("保存期限", "calendar", "settings-retention", "到期的个人信息，由您决定是否删除"),
        ("遮去的姓名", "person", "settings-hidden-names", "哪些姓名对外遮去，认错的可以更正"),
        ("并入一个乡镇", "house", "settings-join", "把它在自己电脑上的台账接到这里"),
        ("恢复码", "lock", "settings-id-key", _recovery_code_status() if with_states else ""),
        ("校对设置", "pen", "settings-proofreading", "停用校对规则，添加本地用词"),
        ("记住的说法", "list", "settings-wordings", "定稿里选过的数，记错的可以删除"),
        ("语义校对", "search", "settings-second-look", "按上下文查找错别字，需要另外安装"),
        ("大模型服务", "send", "settings-model", "起草、修改时直接发给大模型，默认不开通"),
        ("起步", "flag", "first-day", "从空白到第一份报告的五步"),
        ("使用说明", "book", "help", "带图的中文手册"),
        ("关于本系统", "info", "settings-about", "版本、数据库、备份、许可"),
    ):
        if not is_allowed.get(view, True):
            continue
        try:
            lacks = summary == NOT_PRINTED
            parts.append(SettingsPart(name, icon, reverse(view), summary, lacks=lacks))
        except NoReverseMatch:  # a page of another part of the desk that is not there
            continue
    return parts


@require_safe
def show_about(request: HttpRequest) -> HttpResponse:
    """Show the version, the size of the database, the last backup and the licence."""
    desk = get_desk(request)
    context = {
        "desk": desk,
        "version": _version(),
        "database": "PostgreSQL" if connection.vendor == "postgresql" else "SQLite（本机文件）",
        "bytes": _database_bytes(),
        "backup": rotation.last_made(),
        "backup_is_late": rotation.days_since_backup() > 0,
        "entries": Entry.objects.count(),
    }
    return render(request, "desk/settings/about.html", context)


def _version() -> str:
    try:
        return version("daibiao")
    except PackageNotFoundError:
        return "未安装（从源代码运行）"


def _database_bytes() -> int:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_database_size(current_database())")
            return int(cursor.fetchone()[0])
    file = Path(str(settings.DATABASES["default"]["NAME"]))
    return file.stat().st_size if file.is_file() else 0
