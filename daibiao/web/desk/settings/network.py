"""The page on which an office chooses who can open the installation."""

import re
from typing import Any

from django import forms
from django.conf import settings
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.lib.qr import svg
from daibiao.ops import address_change, network, shared_demo
from daibiao.ops.network import NetworkSetting, Reach
from daibiao.papers.walls.editions import stale_boards
from daibiao.web.desk.access import Desk, get_desk, may_manage_backups
from daibiao.web.form_input import (
    PresenceField,
    cleaned_or_refused,
    describe_errors,
    status_of,
)
from daibiao.web.identity import BY_PUBLISHED_PASSWORD
from daibiao.web.site import has_local_proxy, origin_of, public_url, site_url

REACH_NAMES = {
    Reach.COMPUTER: "只有这台电脑",
    Reach.OFFICE: "办公室网络",
    Reach.PUBLIC: "公网网址",
}
PAPERS = {
    "doors": ("门牌码", "homes"),
    "poster": ("年度海报", "report-poster"),
    "deputies": ("代表二维码", "dossiers"),
    "logins": ("登录小条（已登录的手机也要重新扫）", "accounts"),
    "sign_in": ("提前印好的签到表", "calendar"),
    "calendar": ("手机日历的订阅链接", "calendar"),
}
PUBLIC_ADDRESS = re.compile(r"https://[a-z0-9-]+(\.[a-z0-9-]+)+(:[0-9]{1,5})?")
NOT_YOURS = "访问范围由系统管理员设定。"


class ReplacedPaperForm(forms.Form):
    """`replaced` is the kind of printed paper that now shows the new address."""

    replaced = forms.ChoiceField(
        choices=[(key, name) for key, (name, _) in PAPERS.items()],
        required=False,
        widget=forms.HiddenInput,
    )


class SharedDemoForm(forms.Form):
    """`demo` is the form's own button."""

    demo = PresenceField()
    is_shared = forms.BooleanField(
        label="共用演示：别的电脑和手机也能用演示账号登录",
        required=False,
        help_text=shared_demo.WARNING,
    )


class NetworkForm(forms.Form):
    reach = forms.ChoiceField(label="谁能打开", choices=list(REACH_NAMES.items()))
    ip = forms.CharField(label="这台电脑的 IP", required=False, max_length=15)
    address = forms.CharField(
        label="网址", required=False, max_length=100, help_text="如：https://jia.example.cn"
    )
    proxy = forms.GenericIPAddressField(
        label="转发服务器的 IP",
        protocol="IPv4",
        required=False,
        help_text="转发程序就装在这台电脑上的，不用填",
    )
    port = forms.IntegerField(label="端口", min_value=1024, max_value=65535, help_text="一般不用改")
    setting: NetworkSetting

    def __init__(self, data: Any) -> None:
        saved, ips = network.load_setting(), network.own_ips()
        has_ip = saved.reach == Reach.OFFICE and not saved.has_moved
        initial = {
            "reach": saved.reach or Reach.COMPUTER,
            "ip": saved.hostname if has_ip else next(iter(ips), ""),
            "address": saved.address if saved.reach == Reach.PUBLIC else "",
            "proxy": saved.proxy,
            "port": saved.port if saved.reach else network.current_listener().port,
        }
        super().__init__(data, initial=initial)
        found = f"现在是 {'、'.join(ips)}。" if ips else "没有查到，请检查网线或无线网。"
        self.fields["ip"].help_text = f"{found}请管网络的同志把它固定下来"
        for name in ("ip", "address"):
            self.fields[name].one_of_two = True  # type: ignore[attr-defined]

    def clean(self) -> None:
        if self.errors:
            return
        reach, port = self.cleaned_data["reach"], self.cleaned_data["port"]
        address = proxy = ""
        if reach == Reach.OFFICE:
            address = f"http://{self._own_ip()}:{port}"
        elif reach == Reach.PUBLIC:
            address, proxy = self._public_address(), self.cleaned_data["proxy"]
        proxy = "" if proxy.startswith("127.") else proxy
        self.setting = NetworkSetting(reach=reach, address=address, port=port, proxy=proxy)
        if not network.is_port_usable(self.setting.listener):
            self.add_error("port", "这个端口有别的程序在用，请换一个。")

    def _own_ip(self) -> str:
        ip: str = self.cleaned_data["ip"]
        try:
            forms.GenericIPAddressField(protocol="IPv4").clean(ip)
        except forms.ValidationError:
            self.add_error("ip", "请写成 192.168.1.8 这样。")
            return ""
        if network.reach_of(f"http://{ip}") is Reach.COMPUTER or not network.is_own_ip(ip):
            self.add_error("ip", "这不是这台电脑在办公室网络里的 IP。")
        return ip

    def _public_address(self) -> str:
        typed = self.cleaned_data["address"].lower().rstrip("/")
        address: str = typed if "://" in typed else f"https://{typed}"
        if not PUBLIC_ADDRESS.fullmatch(address) or network.reach_of(address) is not Reach.PUBLIC:
            self.add_error("address", "请写以 https:// 开头的公网网址，后面不带路径。")
        return address


@require_http_methods(["GET", "HEAD", "POST"])
def edit_network(request: HttpRequest) -> HttpResponse:
    """Everybody with a desk sees the address; whoever looks after the computer changes it."""
    desk = get_desk(request)
    may_change, is_post = may_manage_backups(desk), request.method == "POST"
    if is_post and not may_change:
        raise PermissionDenied(NOT_YOURS)
    paper = ReplacedPaperForm(request.POST)
    if not paper.is_valid():
        messages.error(request, describe_errors(paper))
        return redirect("settings-network")
    if replaced := paper.cleaned_data["replaced"]:
        address_change.mark_replaced(replaced, desk.author)
        return redirect("settings-network")
    demo = cleaned_or_refused(SharedDemoForm(request.POST))
    if demo["demo"]:
        shared_demo.choose(is_shared=demo["is_shared"], by=desk.author)
        messages.success(request, "已共用演示。" if demo["is_shared"] else "已取消共用演示。")
        return redirect("settings-network")
    is_managed = bool(settings.ADDRESS) or settings.CONFIGURATION.https
    form = NetworkForm(request.POST if is_post else None) if may_change and not is_managed else None
    if form is not None and form.is_valid():
        if _locks_out(request, form.setting):
            form.add_error(None, "这样改以后，您现在用的网址就打不开了。请到装着系统的电脑上改。")
        elif _ends_demo_login(request, form.setting):
            form.add_error(
                None, "经公网网址开放以后，演示密码在本机也不能用。请先改密码，或者共用演示。"
            )
        else:
            address_change.change_network(form.setting, desk.author)
            messages.success(request, "访问范围已保存。")
            return redirect("settings-network")
    context = {"desk": desk, "form": form, "is_keeper": may_change, **_status(request, desk)}
    if may_change and shared_demo.open_accounts():
        sharing = shared_demo.load()
        context["sharing"] = sharing
        context["demo_form"] = SharedDemoForm(initial={"is_shared": sharing.by_choice})
    return render(request, "desk/settings/network.html", context, status=status_of(form))


def _ends_demo_login(request: HttpRequest, setting: NetworkSetting) -> bool:
    is_demo = request.session.get(BY_PUBLISHED_PASSWORD) and not shared_demo.load().is_on
    return bool(is_demo) and has_local_proxy(setting)


def _locks_out(request: HttpRequest, setting: NetworkSetting) -> bool:
    origin = origin_of(request)
    return network.reach_of(origin) is not Reach.COMPUTER and origin != setting.address


def _status(request: HttpRequest, desk: Desk) -> dict[str, object]:
    setting, site, pending = network.load_setting(), site_url(request), network.needs_restart()
    probe = public_url(request, reverse("network-test"))
    stale = stale_boards(desk.town, timezone.localdate(), site) if site else []
    return {
        "setting": setting,
        "site": site,
        "needs_restart": pending,
        "port_taken": pending and not network.is_port_usable(setting.listener),
        "code": svg(probe, "测试二维码") if probe and not pending else "",
        "boards": [
            board.home
            for board in stale
            if not board.print.contents.get("address", f"{site}/").startswith(f"{site}/")
        ],
        "papers": [(paper, *PAPERS[paper]) for paper in address_change.pending_papers() if site],
    }
