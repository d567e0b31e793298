"""A suggestion's reply letters, ratings, further rounds, commitments and contacts."""

from django.db import models
from django.db.models import Q

from daibiao.core.registers.sealing_model import SealingModel
from daibiao.records.matters.models.outcomes import OUTCOME_LINE_LENGTH
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.suggestions import ResultClass, Suggestion

FIRST_ROUND = 1  # stored on the suggestion itself


class Round(SealingModel):
    """A second or later round of handling, with its own deadline and reply.

    One that an import found already answered may lack its first day and its deadline.
    """

    suggestion = models.ForeignKey(
        Suggestion, verbose_name="代表建议", on_delete=models.CASCADE, related_name="rounds"
    )
    number = models.PositiveSmallIntegerField("第几次办理")
    why = models.TextField("为什么重新办理")
    handed_over_on = models.DateField("重新交办日期", null=True, blank=True)
    due_on = models.DateField("应再次答复时间", null=True, blank=True)
    consulted_on = models.DateField("面商时间", null=True, blank=True)
    replied_on = models.DateField("再次答复时间", null=True, blank=True)
    result_class = models.CharField("办理结果", max_length=1, choices=ResultClass, blank=True)
    # The suggestion holds that of its latest reply; this round's reply moves the former one here.
    former_outcome_line = models.CharField(
        "上一次的一句话结果", max_length=OUTCOME_LINE_LENGTH, blank=True
    )

    class Meta:
        verbose_name = "重新办理"
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(
                fields=["suggestion", "number"],
                name="a_suggestion_is_handled_anew_once_at_a_time",
                violation_error_message="这一次重新办理已经登记",
            )
        ]

    def __str__(self) -> str:
        return f"第{self.number}次办理"

    def is_rated(self) -> bool:
        # An imported rating has no row. A round follows 不满意, so a better one is of its reply.
        if self.replied_on and self.suggestion.satisfaction not in ("", Satisfaction.DISSATISFIED):
            return True
        return any(rating.round == self.number for rating in self.suggestion.ratings.all())


class Letter(SealingModel):
    """The words of one reply, as the unit sent them to the deputy."""

    suggestion = models.ForeignKey(
        Suggestion, verbose_name="代表建议", on_delete=models.CASCADE, related_name="letters"
    )
    round = models.PositiveSmallIntegerField("第几次办理", default=FIRST_ROUND)
    words = models.TextField("答复内容", blank=True)
    number = models.CharField("答复文号", max_length=40, blank=True)
    obstacle = models.CharField("不能解决的原因", max_length=300, blank=True)
    signer = models.CharField("签发人", max_length=40, blank=True)
    contact = models.CharField("联系人和电话", max_length=60, blank=True)

    class Meta:
        verbose_name = "答复函"
        ordering = ["round"]
        constraints = [
            models.UniqueConstraint(
                fields=["suggestion", "round"],
                name="a_reply_has_one_letter",
                violation_error_message="这次答复已经有答复函",
            )
        ]

    def __str__(self) -> str:
        return f"第{self.round}次答复：{self.words[:30]}" if self.words else f"第{self.round}次答复"


class Rating(SealingModel):
    """The deputy's rating of one reply's result and of the unit's attitude."""

    suggestion = models.ForeignKey(
        Suggestion, verbose_name="代表建议", on_delete=models.CASCADE, related_name="ratings"
    )
    round = models.PositiveSmallIntegerField("第几次办理", default=FIRST_ROUND)
    said_on = models.DateField("评价日期")
    result = models.CharField("对办理结果", max_length=12, choices=Satisfaction)
    attitude = models.CharField("对办理态度", max_length=12, choices=Satisfaction)
    reason = models.TextField("不满意的理由", blank=True)
    # The first rating, if the deputy changed it later.
    first_said_on = models.DateField("先前的评价日期", null=True, blank=True)
    result_before = models.CharField(
        "先前对办理结果", max_length=12, choices=Satisfaction, blank=True
    )

    class Meta:
        verbose_name = "代表评价"
        ordering = ["round"]
        constraints = [
            models.UniqueConstraint(
                fields=["suggestion", "round"],
                name="a_reply_is_rated_once",
                violation_error_message="这次答复已经评价过",
            ),
            models.CheckConstraint(
                condition=~Q(result=Satisfaction.DISSATISFIED, reason=""),
                name="dissatisfied_for_a_reason",
                violation_error_message="不满意的，请写明理由",
            ),
        ]

    def __str__(self) -> str:
        return f"结果{self.get_result_display()}，态度{self.get_attitude_display()}"


class Commitment(SealingModel):
    """What a unit promised in a reply, until it is done, however many years that takes.

    `round` is that of the latest reply that makes it. A later reply may withdraw it.
    `first_round` is that of the reply which first made it, once a later one has upheld it.
    """

    suggestion = models.ForeignKey(
        Suggestion, verbose_name="代表建议", on_delete=models.CASCADE, related_name="commitments"
    )
    content = models.CharField("承诺办什么", max_length=200)
    due_on = models.DateField("承诺哪天办成")
    done_on = models.DateField("办成日期", null=True, blank=True)
    result = models.CharField("办成的情况", max_length=200, blank=True)
    round = models.PositiveSmallIntegerField("第几次办理", default=FIRST_ROUND)
    first_round = models.PositiveSmallIntegerField("最初在第几次办理", null=True, blank=True)
    withdrawn_on = models.DateField("不再保留的日期", null=True, blank=True)

    class Meta:
        verbose_name = "承诺事项"
        ordering = ["due_on", "pk"]

    def __str__(self) -> str:
        return self.content


class ContactKind(models.TextChoices):
    BEFORE = "before", "办前沟通"
    DURING = "during", "办中面商"
    AFTER = "after", "办后回访"
    SUPERVISION = "supervision", "重点督办"
    ON_SITE = "on_site", "现场督办"


class Contact(SealingModel):
    """One meeting with the deputy about a suggestion, or one act of supervising its handling."""

    suggestion = models.ForeignKey(
        Suggestion, verbose_name="代表建议", on_delete=models.CASCADE, related_name="contacts"
    )
    kind = models.CharField("类别", max_length=12, choices=ContactKind)
    held_on = models.DateField("日期")
    notes = models.TextField("参加人员和情况", max_length=1000)
    event = models.ForeignKey(
        "events.Event",
        verbose_name="对应的视察",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
    )

    class Meta:
        verbose_name = "沟通和督办记录"
        ordering = ["held_on", "pk"]

    def __str__(self) -> str:
        return f"{self.held_on} {self.get_kind_display()}"
