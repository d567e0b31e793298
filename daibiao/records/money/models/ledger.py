"""The lists that were paid, as they were paid. Rows are only added: a bounce is one of its own."""

from django.db import models

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.sealed import SealedText
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.lib.periods import Period
from daibiao.records.money.models.subsidies import Subsidy


class PayList(SealingModel):
    """The head of a signature sheet: `events` counts them, and `rates` is in words."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    office = models.CharField("单位", max_length=100)
    first = models.DateField("起")
    last = models.DateField("止")
    paid_on = models.DateField("发放日期")
    events = models.PositiveIntegerField("活动次数")
    rates = models.CharField("标准", max_length=200, blank=True)

    class Meta:
        verbose_name = "补贴发放表"
        ordering = ["paid_on", "pk"]

    def __str__(self) -> str:
        return f"{self.paid_on} {self.office}"

    @property
    def period(self) -> Period:
        return Period(self.first, self.last)


class Transfer(SealingModel):
    """One deputy's sum in one list, with the words of their line and the card of that day.

    A negative `amount` was given back. `repaid` is the part that had bounced in an earlier list.
    """

    NOT_LOGGED = frozenset({"card"})

    pay_list = models.ForeignKey(
        PayList, verbose_name="发放表", on_delete=models.CASCADE, related_name="transfers"
    )
    deputy = models.ForeignKey(
        Person, verbose_name="代表", on_delete=models.PROTECT, related_name="transfers"
    )
    name = models.CharField("姓名", max_length=60)
    village = models.CharField("所在村", max_length=100, blank=True)
    dates = models.TextField("参加的日期", blank=True)
    days = models.DecimalField("误工天数", max_digits=6, decimal_places=1)
    amount = models.DecimalField("金额（元）", max_digits=12, decimal_places=2)
    deducted = models.DecimalField("扣除已领（元）", max_digits=12, decimal_places=2)
    repaid = models.DecimalField("退票重发（元）", max_digits=12, decimal_places=2)
    card = SealedText("银行卡号", max_length=24, blank=True)

    class Meta:
        verbose_name = "补贴转账"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.name}的误工补贴{self.amount:,.2f}元"


class TransferLine(models.Model):
    """A row of the register that a transfer paid."""

    transfer = models.ForeignKey(
        Transfer, verbose_name="转账", on_delete=models.CASCADE, related_name="lines"
    )
    payment = models.OneToOneField(
        Subsidy, verbose_name="误工补贴", on_delete=models.CASCADE, related_name="transfer_line"
    )

    class Meta:
        verbose_name = "转账明细"

    def __str__(self) -> str:
        return str(self.payment)


class Bounce(SealingModel):
    """The bank sent a transfer back."""

    transfer = models.ForeignKey(
        Transfer, verbose_name="转账", on_delete=models.CASCADE, related_name="bounces"
    )
    noted_on = models.DateField("登记日期")
    amount = models.DecimalField("金额（元）", max_digits=12, decimal_places=2)
    why = models.TextField("退票原因")

    class Meta:
        verbose_name = "银行退票"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.noted_on} {self.transfer}"
