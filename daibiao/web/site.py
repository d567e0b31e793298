"""The installation's public URL, and the middleware that restricts access by network."""

from collections.abc import Callable
from http import HTTPStatus
from ipaddress import ip_address

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from daibiao.ops import network
from daibiao.ops.network import Reach

NO_ADDRESS = "现在手机扫码打不开，所以没有印二维码。请先在“设置 › 访问范围”里让手机能打开。"
CLOSED = "本系统没有向这个网络开放。"
PROXY_HEADERS = (
    "X-Forwarded-For",
    "X-Forwarded-Proto",
    "X-Forwarded-Host",
    "X-Real-IP",
    "Forwarded",
    "Via",
)
HSTS = "max-age=31536000"


def origin_of(request: HttpRequest) -> str:
    return request.build_absolute_uri("/").rstrip("/")


def is_from_this_computer(request: HttpRequest) -> bool:
    """Whether the browser runs here; a proxy on this computer speaks for somebody else.

    A proxy need not say that it is one. So where one is known to run here, nobody is local.
    """
    has_proxy = settings.CONFIGURATION.https or has_local_proxy(network.load_setting())
    # No browser speaks HTTP/1.0, and a proxy that nobody has set up further does.
    is_old_protocol = request.META.get("SERVER_PROTOCOL") in {"HTTP/1", "HTTP/1.0"}
    peer = request.META.get("REMOTE_ADDR") or network.LOOPBACK_HOST
    if has_proxy or is_old_protocol or _is_forwarded(request) or not ip_address(peer).is_loopback:
        return False
    return network.reach_of(origin_of(request)) is not Reach.PUBLIC


def has_local_proxy(setting: network.NetworkSetting) -> bool:
    return setting.reach == Reach.PUBLIC and not setting.proxy


def _is_forwarded(request: HttpRequest) -> bool:
    return any(name in request.headers for name in PROXY_HEADERS)


def site_url(request: HttpRequest) -> str:
    """Return the address for codes and links, or "" if no phone could open it."""
    return network.site_address(origin_of(request))


def public_url(request: HttpRequest, path: str) -> str:
    """Return the URL at which a phone opens `path`, or "" if there is none."""
    site = site_url(request)
    return site + path if site else ""


class NetworkGate:
    """Apply the saved choice to each request, so that narrowing it takes effect at once."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response
        self.configured_hosts = list(settings.ALLOWED_HOSTS)

    def __call__(self, request: HttpRequest) -> HttpResponse:
        setting = network.load_setting()
        if not setting.reach:
            return self.get_response(request)
        settings.ALLOWED_HOSTS = [*self.configured_hosts, *filter(None, [setting.hostname])]
        peer = request.META.get("REMOTE_ADDR") or network.LOOPBACK_HOST
        is_here = ip_address(peer).is_loopback
        is_proxy = peer == setting.proxy if setting.proxy else is_here
        scheme = request.headers.get("X-Forwarded-Proto")
        if setting.reach == Reach.PUBLIC and is_proxy and scheme == "https":
            return self._forwarded(request)
        host = request.headers.get("Host", "").partition(":")[0].lower()
        is_direct = not _is_forwarded(request) and not (host and host == setting.hostname)
        if setting.reach == Reach.OFFICE or (is_here and is_direct):
            return self.get_response(request)
        return HttpResponse(
            CLOSED, status=HTTPStatus.FORBIDDEN, content_type="text/plain; charset=utf-8"
        )

    def _forwarded(self, request: HttpRequest) -> HttpResponse:
        """Treat this one request as https; the icon goes on using plain http on loopback."""
        request.META["wsgi.url_scheme"] = "https"
        # Only the last entry was written by the proxy; the visitor can supply the others.
        if client := request.headers.get("X-Forwarded-For", "").rpartition(",")[2].strip():
            request.META["REMOTE_ADDR"] = client
        response = self.get_response(request)
        response.headers.setdefault("Strict-Transport-Security", HSTS)
        for cookie in response.cookies.values():
            cookie["secure"] = True
        return response
