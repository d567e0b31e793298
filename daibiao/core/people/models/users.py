"""User accounts and their identities (a role in a place); an account may hold several."""

from django.contrib.auth.models import AbstractUser
from django.db import models
from django.db.models import Q, TextChoices

from daibiao.core.people.models.mandates import Person
from daibiao.core.people.models.units import HandlingUnit
from daibiao.core.places.models import County, Township
from daibiao.core.registers.sealing_model import SealingModel


class Role(TextChoices):
    SYSTEM = "system", "系统管理"
    COUNTY = "county", "县人大"
    CLERK = "clerk", "人大干事"
    PRESIDIUM = "presidium", "主席团"
    DEPUTY = "deputy", "代表"
    UNIT = "unit", "承办单位"


class User(SealingModel, AbstractUser):
    """An account. `township` is the town whose clerk opened it, and grants no access.

    `password_giver` knows the present password, which the holder has yet to change.

    Two attributes are not stored: `acting_as` is the key of the identity chosen in the session, and
    `asked_identities` caches the identities for one request.
    """

    acting_as: int | None = None
    asked_identities: tuple[Identity, ...] | None = None
    name = models.CharField("姓名", max_length=40, blank=True)
    township = models.ForeignKey(
        Township, verbose_name="开设的乡镇", on_delete=models.PROTECT, null=True, blank=True
    )
    must_change = models.BooleanField("下次登录要改密码", default=False)
    password_giver = models.ForeignKey(
        "self",
        verbose_name="首次密码的发放人",
        on_delete=models.SET_NULL,
        related_name="+",
        null=True,
        blank=True,
    )
    password_at = models.DateTimeField("密码设定时间", null=True, blank=True)
    failures = models.PositiveIntegerField("上次登录后输错次数", default=0)

    class Meta:
        verbose_name = "账号"

    def __str__(self) -> str:
        return self.name or self.username


class Identity(models.Model):
    user = models.ForeignKey(
        User, verbose_name="账号", on_delete=models.CASCADE, related_name="identities"
    )
    role = models.CharField("身份", max_length=12, choices=Role)
    county = models.ForeignKey(
        County, verbose_name="县", on_delete=models.PROTECT, null=True, blank=True
    )
    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.PROTECT, null=True, blank=True
    )
    person = models.ForeignKey(
        Person, verbose_name="代表", on_delete=models.PROTECT, null=True, blank=True
    )
    unit = models.ForeignKey(
        HandlingUnit, verbose_name="单位", on_delete=models.PROTECT, null=True, blank=True
    )

    class Meta:
        verbose_name = "身份"
        constraints = [
            models.CheckConstraint(
                name="identity_names_its_place",
                condition=Q(role=Role.SYSTEM)
                | Q(role=Role.COUNTY, county__isnull=False)
                | Q(role__in=[Role.CLERK, Role.PRESIDIUM], township__isnull=False)
                | Q(role=Role.DEPUTY, township__isnull=False, person__isnull=False)
                | Q(role=Role.UNIT, township__isnull=False, unit__isnull=False),
                violation_error_message="这个身份要写明是哪个县、哪个乡镇、哪位代表或哪个单位",
            )
        ]

    def __str__(self) -> str:
        return f"{self.get_role_display()}（{self.place}）"

    @property
    def place(self) -> str:
        """青山镇; 青山镇村镇建设办."""
        if self.unit:
            return f"{self.township}{self.unit}"
        return str(self.township or self.county or "全部")
