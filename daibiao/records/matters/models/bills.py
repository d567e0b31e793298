"""The register of bills (G11 议案登记): motions within the congress's powers.

See 代表法 15 and 地方组织法 22.
"""

from datetime import date
from typing import Any

from django.db import models
from django.db.models import TextChoices

from daibiao.core.people.models import Person
from daibiao.core.people.queries import members_on
from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.import_hints import ColumnImportHints, RegisterImportHints
from daibiao.core.registers.past_view import PastView
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import Advice, Check, Level
from daibiao.core.registers.standing import Row
from daibiao.records.matters.rules import warn_of_few_signers


class BillKind(TextChoices):
    """What deputies may propose together; each asks for a number of signatures of its own."""

    BILL = "bill", "议案"
    QUESTIONING = "questioning", "质询案"
    RECALL = "recall", "罢免案"
    SESSION = "session", "提议临时召集会议"


class BillDecision(TextChoices):
    """What the presidium decided; empty until it has."""

    LISTED = "listed", "列入议程"
    CONVERTED = "converted", "转为代表建议"
    NOT_LISTED = "not_listed", "不列入议程"


class BillResult(TextChoices):
    ADOPTED = "adopted", "通过"
    REJECTED = "rejected", "未通过"
    ANSWERED = "answered", "已答复质询"
    WITHDRAWN = "withdrawn", "撤回"


class Bill(Row):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    number = models.CharField("议案号", max_length=20, blank=True)
    kind = models.CharField("联名提出的是", max_length=12, choices=BillKind, default=BillKind.BILL)
    session = models.CharField("提出会次", max_length=60, blank=True)
    received_on = models.DateField("议案提出时间", null=True, blank=True)
    title = models.CharField("议案名称", max_length=200)
    grounds = models.TextField("案据", blank=True)
    proposal = models.TextField("方案", blank=True)
    lead = models.ForeignKey(
        Person,
        verbose_name="领衔代表",
        on_delete=models.PROTECT,
        related_name="bills",
        null=True,
        blank=True,
    )
    cosponsors = models.ManyToManyField(
        Person, verbose_name="联名代表", related_name="cosponsored_bills", blank=True
    )
    decision = models.CharField("主席团决定", max_length=12, choices=BillDecision, blank=True)
    decided_on = models.DateField("决定时间", null=True, blank=True)
    result = models.CharField("表决结果", max_length=10, choices=BillResult, blank=True)
    # The record in which it goes on; see `office/entries/decisions.py`.
    next_suggestion = models.ForeignKey(
        "matters.Suggestion",
        verbose_name="对应的代表建议",
        on_delete=models.SET_NULL,
        related_name="source_bills",
        null=True,
        blank=True,
    )

    class Meta:
        verbose_name = "议案"
        ordering = ["received_on", "pk"]
        indexes = [models.Index(fields=["township", "received_on"])]

    def __str__(self) -> str:
        return self.title


def too_few_signers(row: Any, today: date) -> str:
    """Return a warning if too few signers were in office on the bill's date, otherwise ""."""
    is_stored = isinstance(row, Bill)
    persons = row.cosponsors.all() if is_stored else row.cosponsors or ()
    signed = {person.pk for person in (row.lead, *persons) if person is not None}
    if not signed and not is_stored:
        return ""  # nobody is named yet
    on = row.received_on or today
    members = set(members_on(on, row.township).values_list("pk", flat=True))
    return warn_of_few_signers(row.kind or BillKind.BILL, len(members & signed), len(members), on)


REGISTER = Register(
    code="G11",
    slug="bills",
    volume_view=PastView(dated_facts=(("decided_on", "decision", "result"),)),
    state="decision",
    name="议案登记",
    primary_fields=("session", "received_on", "title", "grounds", "proposal", "lead", "cosponsors"),
    model=Bill,
    day="received_on",
    title="title",
    auto_numbered=True,
    followed_by=("suggestions",),
    rules=(
        Check(
            level=Level.ASK,
            code="grounds_missing",
            fields=("grounds",),
            holds=lambda row: bool(row.grounds),
            message="没有写案据：议案要有案由、案据和方案，质询案、罢免案要写明理由",
            advice="照原件登记",
            evidence="表里没有写",
        ),
        Check(
            level=Level.ASK,
            code="proposal_missing",
            fields=("proposal", "kind"),
            holds=lambda row: bool(row.proposal) or (row.kind or BillKind.BILL) != BillKind.BILL,
            message="没有写方案：议案要有案由、案据和方案",
            advice="照原件登记",
            evidence="表里没有写",
        ),
        Advice(
            code="too_few_signers",
            fields=("lead", "cosponsors", "kind", "received_on"),
            warn=too_few_signers,
        ),
    ),
    day_order=("received_on", "decided_on"),
    columns=(
        Column(field="number", heading="议案号", aliases=("议案编号",)),
        Column(
            field="kind",
            heading="联名提出的是",
            kind=Kind.CHOICE,
            choices=BillKind,
            aliases=("议案类别",),
        ),
        Column(
            field="session",
            heading="提出会次",
            aliases=("提出会议",),
            help="例：第十八届第四次会议",
        ),
        Column(
            field="received_on",
            heading="议案提出时间",
            kind=Kind.DATE,
            aliases=("议案提出日期",),
            required=True,
        ),
        Column(
            field="title",
            heading="议案名称",
            aliases=("议案标题", "议案案由"),
            required=True,
            example="关于加强水源地保护的议案",
        ),
        Column(
            field="grounds",
            heading="案据",
            hidden_in_list=True,
            aliases=("议案案据",),
            help="为什么提，有什么依据；质询案写问谁、问什么；罢免案写理由",
        ),
        Column(
            field="proposal",
            heading="方案",
            hidden_in_list=True,
            aliases=("议案方案",),
            help="要人代会作出什么决定",
        ),
        Column(
            field="lead",
            heading="议案领衔代表",
            kind=Kind.PERSON,
            aliases=("领衔提案人",),
            import_hints=ColumnImportHints(overflow_field="cosponsors"),
        ),
        Column(
            field="cosponsors",
            heading="议案联名代表",
            kind=Kind.PERSONS,
            aliases=("联名提案人",),
            help="议案连领衔的在内要五人以上，质询案十人以上，罢免案五分之一以上",
        ),
        Column(
            field="decision",
            heading="主席团决定",
            kind=Kind.CHOICE,
            choices=BillDecision,
            aliases=("主席团处理意见",),
        ),
        Column(field="decided_on", heading="主席团决定时间", kind=Kind.DATE),
        Column(
            field="result",
            heading="大会表决结果",
            kind=Kind.CHOICE,
            choices=BillResult,
            aliases=("议案表决结果",),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        similar_register="suggestions",
        aliases=("议案登记表", "代表议案登记", "议案台账"),
        identity=("received_on", "title", "standing"),
    ),
)
