"""The register of subsidies to deputies without a fixed wage (G33 误工补贴发放表, 代表法 41)."""

import re
from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any, Protocol

from django.core.exceptions import ValidationError
from django.db import models

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import Derived, NotesFilled
from daibiao.core.registers.import_hints import ColumnImportHints, RegisterImportHints
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import Check, Level, UniqueRule
from daibiao.core.registers.standing import Row
from daibiao.records.events.models import Event

OTHER_CONGRESS = re.compile(
    r"^[^乡镇]*(?:[省市州县旗]|(?<![社片选])区)(?:第?.{1,3}届)?(?:人大|人代会|人民代表大会)[^乡镇]*$"
)


class Payer(models.TextChoices):
    TOWN = "town", "本乡镇"
    HIGHER = "higher", "上级人大"


class PayLine(models.TextChoices):
    """What a line of a pay list is for. A payment that was typed or imported has no value."""

    FIRST = "first", "按点名发放"
    DIFFERENCE = "difference", "补发或退回"


class EventFinder(Protocol):
    """Looks up the town's events while a row is written."""

    def attended(self, day: date, occasion: str) -> Event | None: ...


def amount_due(days: Decimal, rate: Decimal, deducted: Decimal | None) -> Decimal:
    """Days times rate less the deduction: never below zero, or for days given back never above."""
    amount = days * rate - (deducted or 0)
    return min(amount, Decimal()) if days < 0 else max(amount, Decimal())


class Subsidy(Row, NotesFilled):
    """A payment that came back is cancelled, not deleted; so is a line that is not to be paid.

    `amount` is days times rate, in yuan, less what is `deducted` because another congress paid it.
    What a later correction of the event adds or takes back is a row of its own; one that takes back
    has negative days and a negative amount.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    deputy = models.ForeignKey(
        Person,
        verbose_name="代表",
        on_delete=models.PROTECT,
        related_name="subsidies",
        null=True,
        blank=True,
    )
    occasion = models.CharField("补贴事由", max_length=100, blank=True)
    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.SET_NULL, null=True, blank=True
    )
    payer = models.CharField("发放方", max_length=6, choices=Payer, blank=True)
    paid_on = models.DateField("发放时间", null=True, blank=True)
    days = models.DecimalField("误工天数", max_digits=5, decimal_places=1, null=True, blank=True)
    rate = models.DecimalField(
        "补贴标准（元）", max_digits=8, decimal_places=2, null=True, blank=True
    )
    amount = models.DecimalField(
        "金额（元）", max_digits=10, decimal_places=2, null=True, blank=True
    )
    deducted = models.DecimalField(
        "扣除上级已发（元）", max_digits=10, decimal_places=2, null=True, blank=True
    )
    bank_last4 = models.CharField("银行卡后四位", max_length=4, blank=True)
    line = models.CharField(
        "发放类别", max_length=10, choices=PayLine, blank=True, default="", db_default=""
    )

    class Meta:
        verbose_name = "误工补贴"
        ordering = ["paid_on", "pk"]
        indexes = [models.Index(fields=["township", "paid_on"])]

    def __str__(self) -> str:
        return f"{self.paid_on} {self.deputy} {self.amount}"

    @property
    def paid(self) -> Decimal | None:
        """The amount, or else what days and rate give."""
        if self.amount is None and self.days is not None and self.rate is not None:
            return self.days * self.rate
        return self.amount

    def find_event(self, around: EventFinder) -> None:
        """Link the town's payment to its meeting of that day and occasion, if there is one.

        Without a payer, a payment for another congress stays unlinked, for the clerk to judge.
        """
        if self.payer == Payer.HIGHER or (not self.payer and OTHER_CONGRESS.match(self.occasion)):
            self.event = None
        elif self._keeps_its_event():
            return
        elif self.paid_on and self.occasion:
            self.event = around.attended(self.paid_on, self.occasion)
        elif self.pk and self.payer != Payer.TOWN:
            self.event = None

    def _keeps_its_event(self) -> bool:
        """Whether it is still for the event of its pay list, which is paid on any later day."""
        is_linked = self.pk and self.event_id and self.payer == Payer.TOWN
        return bool(is_linked and Subsidy.objects.filter(pk=self.pk, occasion=self.occasion))

    def reckoned(self) -> Decimal | None:
        """Return the amount that days, rate and deduction give, if days and rate are known."""
        if self.days is None or self.rate is None:
            return None
        return round(Decimal(amount_due(self.days, self.rate, self.deducted)), 2)

    @property
    def deduction_note(self) -> str:
        """Why the amount is less than days times rate; empty without a deduction."""
        deducted = self.deducted or Decimal()
        return f"补差，扣除已领{deducted.normalize():f}元" if deducted > 0 else ""


def guard_paid_sum(row: Subsidy, before: Mapping[str, Any], _by: Author) -> None:
    """Raise ValidationError if a row of a paid list gets a sum or a deputy that it did not have.

    A sum that was edited before may be put back to what was sent.
    """
    if (row.amount, row.deputy_id) == (before["amount"], before["deputy_id"]):
        return
    transfers = Subsidy.objects.filter(pk=row.pk).exclude(transfer_line=None)
    path = "transfer_line__transfer"
    for transfer, deputy, sent in transfers.values_list(path, f"{path}__deputy", f"{path}__amount"):
        others = Subsidy.objects.filter(transfer_line__transfer=transfer).exclude(pk=row.pk)
        if (row.deputy_id, sum(one.paid or 0 for one in (row, *others))) != (deputy, sent):
            raise ValidationError(
                {
                    "amount": "这一笔已按发放表发出，金额和代表不能改。"
                    "请更正点名、误工时长或补贴标准，差额会列入下一张发放表。"
                }
            )


REGISTER = Register(
    code="G33",
    slug="subsidies",
    name="误工补贴发放表",
    page_name="误工补贴",
    personal_data=PersonalData.CARD_NUMBER,
    model=Subsidy,
    day="paid_on",
    title="deputy__name",
    guard_change=guard_paid_sum,
    link_related=Subsidy.find_event,
    derived=(
        Derived(
            "amount",
            ("days", "rate", "deducted"),
            Subsidy.reckoned,
            must_agree=True,
            fills_imports=True,
        ),
    ),
    rules=(
        Check(
            level=Level.ASK,
            code="payee_has_fixed_wage",
            fields=("deputy",),
            holds=lambda row: row.deputy is None or not row.deputy.has_fixed_wage,
            message="名册上{row.deputy.name}有固定工资收入，按规定不发误工补贴；"
            "已经发放的建议照实登记",
            advice="照发放登记",
            evidence="代表名册：{row.deputy.name}有固定工资收入",
        ),
        UniqueRule(
            code="told_twice",
            fields=("deputy", "paid_on", "occasion"),
            same=("deputy", "paid_on", "occasion"),
            message="台账里已有同一天发给{row.deputy.name}的同一笔补贴，再登记就是两笔",
        ),
    ),
    columns=(
        Column(
            field="deputy", heading="代表姓名", kind=Kind.PERSON, aliases=("姓名",), required=True
        ),
        Column(field="occasion", heading="补贴事由", aliases=("会议名称",), example="参加人代会"),
        Column(
            field="paid_on",
            heading="发放时间",
            kind=Kind.DATE,
            aliases=("会议时间",),
            required=True,
        ),
        Column(field="days", heading="误工天数", kind=Kind.NUMBER, aliases=("天数",), unit="天"),
        Column(field="rate", heading="补贴标准", kind=Kind.MONEY, aliases=("标准",), unit="元"),
        Column(field="amount", heading="金额", kind=Kind.MONEY, aliases=("实发金额",), unit="元"),
        Column(
            field="bank_last4", heading="银行卡后四位", aliases=("账号后四位",), restricted=True
        ),
        Column(
            field="payer",
            heading="发放方",
            kind=Kind.CHOICE,
            choices=Payer,
            hidden_in_list=True,
            help="上级人大同一天已发的，生成发放表时只补差额",
            import_hints=ColumnImportHints(ignore_if_unreadable=True),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        product_fields=("amount", "days", "rate"),
        excluding_facts=("returned",),
        aliases=("补贴发放表", "补贴花名册", "务工补贴发放表"),
        identity=("deputy", "paid_on", "occasion", "standing"),
        signed_amount="amount",
    ),
)
