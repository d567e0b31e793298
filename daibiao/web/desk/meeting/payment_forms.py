"""Forms of a meeting's subsidies: the pay list, payments, corrections and bank cards."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.http import QueryDict

from daibiao.records.money.models import Subsidy
from daibiao.records.money.payments import ProposedPayment
from daibiao.web.date_fields import DayField
from daibiao.web.desk.form_fields import KeyField, MultilineField, ReasonField, text_input
from daibiao.web.form_input import ListField, PresenceField

MAX_DAYS = Decimal(30)
HALF_DAY = Decimal("0.5")
WRONG_DAYS = f"请填0至{MAX_DAYS}的整天或半天，例如1.5。"
WRONG_AMOUNT = "请填金额，例如80或80.50。"


class DaysField(forms.DecimalField):
    """A number of whole or half days."""

    def __init__(self, label: str, **options: Any) -> None:
        super().__init__(
            label=label,
            widget=text_input(label, "half", inputmode="decimal"),
            error_messages=dict.fromkeys(("required", "invalid"), WRONG_DAYS),
            **options,
        )

    def validate(self, value: Any) -> None:
        super().validate(value)
        if value is not None and (not 0 <= value <= MAX_DAYS or value % HALF_DAY):
            raise forms.ValidationError(WRONG_DAYS)


class AmountField(forms.DecimalField):
    def __init__(self, label: str, css: str = "half", **options: Any) -> None:
        super().__init__(
            label=label,
            min_value=0,
            max_digits=8,
            decimal_places=2,
            widget=text_input(label, css, inputmode="decimal"),
            error_messages={"invalid": WRONG_AMOUNT, "required": "请填金额，不扣除的填0。"},
            **options,
        )


class PayListForm(forms.Form):
    """The ticked payees with their days and deductions.

    Days that are not sent are those proposed; a box that is sent must hold a number.
    """

    payee = ListField(KeyField(), required=False)

    def __init__(self, lines: Sequence[ProposedPayment], data: QueryDict | None = None) -> None:
        super().__init__(data, use_required_attribute=False)
        self.lines = {line.payee.person.pk: line for line in lines}
        for key, line in self.lines.items():
            person, days, deducted = line.payee.person, f"days-{key}", f"deducted-{key}"
            self.fields[days] = DaysField(
                f"{person}误工天数",
                initial=f"{line.payee.days.normalize():f}",
                required=days in self.data,
            )
            self.fields[deducted] = AmountField(
                f"{person}扣除金额",
                "half-day",
                initial=line.deducted,
                required=deducted in self.data,
            )

    def clean(self) -> None:
        for key in self.lines.keys() - set(self.cleaned_data.get("payee", ())):
            for name in ("days", "deducted"):  # the boxes of an unticked line are not used
                self.errors.pop(f"{name}-{key}", None)

    @property
    def ticked(self) -> list[int]:
        if self.is_bound:
            return [key for key in self.lines if key in self.cleaned_data.get("payee", ())]
        return [key for key, line in self.lines.items() if line.amount or not line.elsewhere]

    @property
    def days(self) -> dict[int, Decimal]:
        return {key: self.lines[key].payee.days for key in self.ticked} | self._sent("days")

    @property
    def deductions(self) -> dict[int, Decimal]:
        return self._sent("deducted")

    def _sent(self, name: str) -> dict[int, Decimal]:
        numbers = {key: self.cleaned_data[f"{name}-{key}"] for key in self.ticked}
        return {key: number for key, number in numbers.items() if number is not None}

    def rows(self) -> list[tuple[ProposedPayment, bool, BoundField, BoundField]]:
        """Return each line with whether it is ticked, and its fields for days and deduction."""
        ticked = self.ticked
        return [
            (line, key in ticked, self[f"days-{key}"], self[f"deducted-{key}"])
            for key, line in self.lines.items()
        ]


class WagesForm(forms.Form):
    """Of the deputies `asked` about, those ticked have no fixed wage, and the rest may have one."""

    asked = ListField(KeyField(), required=False)
    without_wage = ListField(KeyField(), required=False)
    rest_has_wage = PresenceField()


class PaidForm(forms.Form):
    paid_on = DayField(label="发放日期", initial="今天", widget=text_input("发放日期", "half-day"))


class PaymentRowForm(forms.Form):
    """A form in the line of one payment; `name` is the deputy's as the page shows it."""

    def __init__(self, row: Subsidy, name: str, data: QueryDict | None = None) -> None:
        super().__init__(data, auto_id=f"%s-{row.pk}")
        self.row = row
        self.initial = {"days": row.days, "rate": row.rate, "deducted": row.deducted or 0}
        for field in self.fields.values():
            field.widget.attrs["aria-label"] = f"{name}{field.label}"


class CorrectionForm(PaymentRowForm):
    days = DaysField("更正后的天数")
    rate = AmountField("更正后的标准", required=False)
    deducted = AmountField("扣除已领金额", required=False)
    reason = ReasonField(widget=forms.TextInput({"placeholder": "更正原因"}))


class ReturnForm(PaymentRowForm):
    why = ReasonField("退票原因", widget=forms.TextInput({"placeholder": "原因，如卡号有误"}))


class CardsForm(forms.Form):
    cards = MultilineField(
        label="银行卡号",
        widget=forms.Textarea({"rows": 3, "autocomplete": "off"}),
        error_messages={"required": "请先粘贴姓名和卡号。"},
    )


class BankListForm(forms.Form):
    """`shared` confirms equal card numbers; `anyway` also lists those who have no card."""

    anyway = PresenceField()
    shared = PresenceField()
