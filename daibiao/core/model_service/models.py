"""The installation's service, and the requests to it with their replies."""

import re
from ipaddress import ip_address
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import TextChoices
from django.utils import timezone

from daibiao.configuration import POLISH_SECONDS, POLISH_SECONDS_RANGE
from daibiao.core.model_service.failures import Failure
from daibiao.core.places.models import Township
from daibiao.core.registers.sealed import ClosedNumber, SealedSecret
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.lib.chat_replies import clean_reply

# No login in the address: it would be shown and logged.
_ADDRESS = re.compile(r"https?://[A-Za-z0-9.:\[\]_-]+(/[^\s?#]*)?")
_PRIVATE_NAMES = (".localhost", ".local", ".lan", ".internal", ".home.arpa")
_KEY = re.compile(r"[!-~]*")


class ModelService(models.Model):
    """At most one row. `url` ends before `/chat/completions`; `extra` is added to each request."""

    url = models.CharField("服务地址", max_length=300)
    model = models.CharField("模型名称", max_length=100)
    secret = SealedSecret("密钥", max_length=2000, blank=True)
    extra = models.JSONField("附加字段", default=dict, blank=True)
    timeout_seconds = models.PositiveSmallIntegerField(
        "最长等待（秒）",
        default=POLISH_SECONDS,
        validators=[
            MinValueValidator(POLISH_SECONDS_RANGE[0]),
            MaxValueValidator(POLISH_SECONDS_RANGE[-1]),
        ],
    )
    is_on = models.BooleanField("开通", default=False)

    class Meta:
        verbose_name = "大模型服务"

    def __str__(self) -> str:
        return self.model

    @property
    def host(self) -> str:
        return urlsplit(self.url).netloc.rpartition("@")[2]

    @property
    def is_local(self) -> bool:
        """Whether it runs on this machine, or at an address of the office's own network."""
        name = urlsplit(self.url).hostname or ""
        try:
            return ip_address(name).is_private
        except ValueError:
            return name == "localhost"

    @property
    def is_exposed(self) -> bool:
        """Whether the key and the texts would cross a public network unencrypted."""
        parts = urlsplit(self.url)
        name = parts.hostname or ""
        try:
            is_public = ip_address(name).is_global
        except ValueError:
            is_public = "." in name and not name.endswith(_PRIVATE_NAMES)
        return parts.scheme == "http" and is_public

    @property
    def proxy(self) -> str:
        """The machine's proxy for this address; empty if the service is reached directly."""
        if self.is_local or proxy_bypass(self.host):
            return ""
        proxies = getproxies()
        address = proxies.get(urlsplit(self.url).scheme) or proxies.get("all", "")
        return address if "://" in address or not address else f"http://{address}"

    @property
    def proxy_host(self) -> str:
        """The proxy without its login, to be shown."""
        return self.proxy.rpartition("@")[2].rpartition("://")[2].rstrip("/")

    @property
    def is_key_closed(self) -> bool:
        """Whether the key was sealed on another machine, whose recovery code is not entered."""
        return isinstance(self.secret, ClosedNumber)

    def clean(self) -> None:
        """Raise ValidationError for a malformed address, key or extra fields."""
        wrong = {}
        if self.url and not is_address(self.url):
            wrong["url"] = "请写完整的地址，如 https://llm.example.cn/v1。"
        elif self.is_exposed:
            wrong["url"] = Failure.EXPOSED.value
        if not self.is_key_closed and not _KEY.fullmatch(self.secret):
            wrong["secret"] = "密钥里有汉字、空格或全角字符，请重新复制。"  # noqa: S105
        extra: object = self.extra
        if not isinstance(extra, dict):
            wrong["extra"] = '请写成 {"max_tokens": 8000} 这样，或者空着。'
        if wrong:
            raise ValidationError(wrong)


def is_address(url: str) -> bool:
    try:
        return bool(_ADDRESS.fullmatch(url)) and urlsplit(url).port != 0
    except ValueError:
        return False


class State(TextChoices):
    WAITING = "waiting", "排队中"
    RUNNING = "running", "正在写"
    DONE = "done", "已写完"
    FAILED = "failed", "没有写成"
    CANCELLED = "cancelled", "已取消"


OPEN = (State.WAITING, State.RUNNING)


class ModelRequest(SealingModel):
    """One prompt and the reply so far. A county's own request has no township.

    `user` started it, and alone may see it. `seen_at` is the worker's last sign of life.
    `report` is the key of the report that it belongs to, and `context` what is needed to take the
    reply in. `detail` is the service's own error, for the administrator.
    """

    NOT_LOGGED = frozenset({"prompt", "text", "context"})

    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.CASCADE, null=True, blank=True
    )
    user = models.PositiveBigIntegerField("发送的账号", null=True, blank=True)
    purpose = models.CharField("用途", max_length=100)
    model_name = models.CharField("模型名称", max_length=100)
    prompt = models.TextField("发送的文字")
    state = models.CharField("状态", max_length=10, choices=State, default=State.WAITING)
    text = models.TextField("答复", blank=True)
    error = models.CharField("没有写成的原因", max_length=300, blank=True)
    seen_at = models.DateTimeField("最近进展", default=timezone.now)
    report = models.PositiveBigIntegerField("所属报告", null=True, blank=True)
    context = models.JSONField("发送时的情况", default=dict, blank=True)
    detail = models.CharField("服务给出的原因", max_length=300, blank=True, default="")
    is_settled = models.BooleanField("答复已处理", default=False)

    class Meta:
        verbose_name = "发给大模型的文字"

    def __str__(self) -> str:
        return self.purpose

    @property
    def is_open(self) -> bool:
        return self.state in OPEN

    @property
    def shown_text(self) -> str:
        """The reply so far, without reasoning and Markdown."""
        return clean_reply(self.text)
