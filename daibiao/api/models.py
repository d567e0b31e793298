"""API tokens, and the references of requests that were already processed."""

from datetime import date

from django.db import models
from django.db.models import TextChoices

from daibiao.core.people.queries import writing_role
from daibiao.core.places.models import Township
from daibiao.core.registers.sealing_model import SealingModel


class Scope(TextChoices):
    """What a token may do. Personal data is masked, but the archive has what its issuer sees."""

    READ = "read", "读台账、指标和依据"
    OPINIONS = "opinions", "登记群众意见"
    EVENTS = "events", "登记活动和培训"
    ARCHIVE = "archive", "下载全部台账存档（含完整的个人信息）"


class Token(SealingModel):
    """One program's key for one town. Only the digest of the key is kept."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    name = models.CharField("给哪个程序用", max_length=60)
    digest = models.CharField("密钥摘要", max_length=64, unique=True)
    scopes = models.JSONField("能做什么", default=list)
    made_at = models.DateTimeField("发放时间", auto_now_add=True)
    made_by = models.CharField("发放人", max_length=60, blank=True)
    maker = models.BigIntegerField("发放人编号", null=True, blank=True)
    ends_on = models.DateField("有效期至")
    revoked_on = models.DateField("收回日期", null=True, blank=True)

    class Meta:
        verbose_name = "接口令牌"
        ordering = ["-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "name"],
                condition=models.Q(revoked_on__isnull=True),
                name="token_named_once_in_a_township",
                violation_error_message="已有同名的接口令牌，请换个名字或先收回原来的",
            )
        ]

    def __str__(self) -> str:
        return self.name

    def holds_on(self, day: date) -> bool:
        """Valid through its last day unless revoked."""
        return self.revoked_on is None and day <= self.ends_on

    def has_issuer(self) -> bool:
        """Whether whoever issued it could issue it again now."""
        return bool(writing_role(self.maker, self.township_id))


class Received(SealingModel):
    """What a program sent under its own reference: sent again, it is not written again."""

    token = models.ForeignKey(Token, on_delete=models.CASCADE, related_name="received")
    reference = models.CharField("对方编号", max_length=100)
    table = models.CharField("表", max_length=60)
    row = models.BigIntegerField("行编号")

    class Meta:
        verbose_name = "接口收件"
        constraints = [
            models.UniqueConstraint(fields=["token", "reference"], name="received_once_per_token")
        ]

    def __str__(self) -> str:
        return self.reference
