"""An account's logins, failed logins, old passwords and entry codes."""

from datetime import UTC, datetime

from django.db import models

from daibiao.core.people.last_use import last_reading
from daibiao.core.people.models.users import User
from daibiao.core.registers.sealing_model import SealingModel


class Login(SealingModel):
    """One login. While `ended_at` is empty the session of that key may still be open."""

    user = models.ForeignKey(
        User, verbose_name="账号", on_delete=models.CASCADE, related_name="logins"
    )
    session = models.CharField("会话", max_length=40, db_index=True)
    at = models.DateTimeField("登录时间")
    seen_at = models.DateTimeField("最近使用")
    address = models.CharField("地址", max_length=45, blank=True)
    agent = models.CharField("浏览器", max_length=200, blank=True)
    failures = models.PositiveIntegerField("登录前输错次数", default=0)
    ended_at = models.DateTimeField("结束时间", null=True, blank=True)
    by_code = models.BooleanField("凭登录码", default=False)

    class Meta:
        verbose_name = "登录"
        ordering = ["-at", "-pk"]

    def __str__(self) -> str:
        return f"{self.user} {self.at:%Y-%m-%d %H:%M}"

    @property
    def used_at(self) -> datetime:
        """`seen_at` follows only the requests that write."""
        return max(self.seen_at, datetime.fromtimestamp(last_reading(self.session), UTC))


class FailedLogin(SealingModel):
    """A wrong password or a wrong code. Where there is no such account the name is left out:
    a password may have been typed in its place.
    """

    user = models.ForeignKey(
        User,
        verbose_name="账号",
        on_delete=models.CASCADE,
        related_name="failed_logins",
        null=True,
        blank=True,
    )
    at = models.DateTimeField("时间", db_index=True)
    address = models.CharField("地址", max_length=45, blank=True)
    agent = models.CharField("浏览器", max_length=200, blank=True)

    class Meta:
        verbose_name = "登录失败"
        ordering = ["-at", "-pk"]

    def __str__(self) -> str:
        return f"{self.user or '没有这个账号'} {self.at:%Y-%m-%d %H:%M}"


class OldPassword(models.Model):
    """The hash of a replaced password, stored to prevent its reuse."""

    user = models.ForeignKey(
        User, verbose_name="账号", on_delete=models.CASCADE, related_name="old_passwords"
    )
    digest = models.CharField("摘要", max_length=128)
    at = models.DateTimeField("停用时间", auto_now_add=True)

    class Meta:
        verbose_name = "旧密码"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.user} {self.at:%Y-%m-%d}"


class EntryCode(models.Model):
    """Lets its holder in once, without a password. Only the digest of the code is kept.

    `issuer` is empty for the server's operator.
    """

    user = models.ForeignKey(
        User, verbose_name="账号", on_delete=models.CASCADE, related_name="entry_codes"
    )
    digest = models.CharField("摘要", max_length=64, unique=True)
    made_at = models.DateTimeField("发放时间")
    ends_at = models.DateTimeField("有效期至")
    used_at = models.DateTimeField("使用时间", null=True, blank=True)
    issuer = models.ForeignKey(
        User,
        verbose_name="发放人",
        on_delete=models.CASCADE,
        related_name="+",
        null=True,
        blank=True,
    )

    class Meta:
        verbose_name = "登录码"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.user} {self.made_at:%Y-%m-%d}"
