"""Outgoing message channels, all disabled by default."""

import re
from collections.abc import Callable, Iterator

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, validate_email
from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township
from daibiao.core.registers.sealed import ClosedNumber, SealedSecret
from daibiao.core.registers.sealing_model import SealingModel

HOUR = [MaxValueValidator(23, "小时写 0 到 23")]
PHONE = re.compile(r"\+?[0-9][0-9-]{4,18}")
MAIL_SERVER = re.compile(r"[A-Za-z0-9.-]+(:[0-9]{1,5})?")
WEB = re.compile(r"https?://[^\s/?#]+\S*")
CLOSED = "渠道的地址和密码在这台电脑上打不开，请录入恢复码，或者重新填写这两栏"
INSIDE = "这个地址在单位内部，不能用。确实要用的，请维护人员设置 DAIBIAO_INNER_CHANNELS。"


class Means(TextChoices):
    MAIL = "mail", "电子邮件"
    WECOM = "wecom", "企业微信群机器人"
    DINGTALK = "dingtalk", "钉钉群机器人"
    FEISHU = "feishu", "飞书群机器人"
    SMS = "sms", "短信（HTTP 网关）"


class Call(TextChoices):
    """How an SMS gateway takes the parameters in its address."""

    AS_GIVEN = "get", "照原样打开网址（GET）"
    AS_FORM = "post", "问号后面的参数作为表单提交（POST）"


class Channel(SealingModel):
    """`address` and `secret` are credentials: encrypted, and never displayed or logged.

    `receivers` holds mail addresses or phone numbers, one a line. `good_answer` is the success mark
    in an SMS gateway's reply. `must_be_outside` is False for addresses that the operator set or
    that predate the check.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    means = models.CharField("方式", max_length=10, choices=Means)
    name = models.CharField("名称", max_length=40)
    address = SealedSecret("地址", max_length=500)
    secret = SealedSecret("密码或签名密钥", max_length=200, blank=True)
    sender = models.CharField("发件邮箱", max_length=100, blank=True)
    receivers = models.TextField("接收人", blank=True)
    good_answer = models.CharField("发送成功标识", max_length=60, blank=True)
    call = models.CharField("短信网关的调用方式", max_length=4, choices=Call, default=Call.AS_FORM)
    is_on = models.BooleanField("打开", default=False)
    quiet_from = models.PositiveSmallIntegerField("晚上几点以后不发", default=21, validators=HOUR)
    quiet_until = models.PositiveSmallIntegerField("早上几点以后再发", default=8, validators=HOUR)
    monthly_cap = models.PositiveIntegerField("每月最多几条", default=200)
    must_be_outside = models.BooleanField("只能是外网地址", default=False, editable=False)

    class Meta:
        verbose_name = "消息渠道"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "name"],
                name="channel_named_once_in_a_township",
                violation_error_message="本乡镇已有同名的渠道",
            )
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def everybody(self) -> list[str]:
        return [line.strip() for line in self.receivers.splitlines() if line.strip()]

    @property
    def is_closed(self) -> bool:
        """Whether it was sealed on another machine, whose recovery code is not entered."""
        return isinstance(self.address, ClosedNumber) or isinstance(self.secret, ClosedNumber)

    def clean(self) -> None:
        """Raise ValidationError for a malformed address, secret, sender or receiver."""
        if wrong := dict(self._find_errors()):
            raise ValidationError(wrong)

    def _find_errors(self) -> Iterator[tuple[str, str]]:
        if self.is_closed:
            yield "address", f"{CLOSED}。"
            return
        is_mail = self.means == Means.MAIL
        if is_mail and not MAIL_SERVER.fullmatch(self.address):
            yield "address", "写邮件服务器和端口，如 smtp.163.com:465。"
        if not is_mail and not WEB.fullmatch(self.address):
            yield "address", "写完整的网址，以 https:// 开头。"
        if not self.secret.isascii():
            yield "secret", "密码里有汉字或全角字符，请切换到英文输入法再填。"
        if is_mail and self.sender and not _is_mail(self.sender):
            yield "sender", f"“{self.sender}”不是邮箱地址。"
        checks: dict[str, Callable[[str], object]]
        checks = {Means.MAIL: _is_mail, Means.SMS: PHONE.fullmatch}
        good = checks.get(self.means)
        odd = [receiver for receiver in self.everybody if good and not good(receiver)]
        if odd:
            yield (
                "receivers",
                f"“{odd[0]}”不是{'邮箱地址' if is_mail else '手机号'}，请一行写一个。",
            )


def _is_mail(text: str) -> bool:
    try:
        validate_email(text)
    except ValidationError:
        return False
    return text.isascii()
