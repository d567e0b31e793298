"""A dated event with its attendance, entered once and shared by several registers."""

from typing import ClassVar

from django.db import models
from django.db.models import F, Q, TextChoices

from daibiao.core.people.models import Group, Person
from daibiao.core.places.models import Home, Township
from daibiao.core.registers.corrections import Correction
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.core.registers.standing import Row, RowQuerySet
from daibiao.lib.date_text import format_month_day
from daibiao.lib.more_than import MoreThan


class EventKind(TextChoices):
    SESSION = "session", "人代会"
    PRESIDIUM = "presidium", "主席团会议"
    TRAINING = "training", "学习培训"
    ACTIVITY = "activity", "代表活动"
    INSPECTION = "inspection", "视察调研"
    RECEPTION = "reception", "接待日"
    DEPUTY_REPORT = "deputy_report", "述职"
    OTHER = "other", "其他"


class NewsGenre(TextChoices):
    """As what the office's own news item on an event counts in 简报信息."""

    BULLETIN = "bulletin", "简报"
    NOTE = "note", "信息"


class Allowance(TextChoices):
    """Why no subsidy (误工补贴) is owed for an event, although its roll names deputies."""

    PAID = "paid", "已另行发放"
    NONE = "none", "不发补贴"


class Length(TextChoices):
    """How long an event of one day lasted; subsidies are paid by it."""

    MORNING = "morning", "上午"
    AFTERNOON = "afternoon", "下午"
    DAY = "day", "全天"


class Event(Row):
    """`held_on` and `ended_on` are the first and the last day; a two-day course is one event.

    While its registers count `more_than` deputies, that count is a lower bound (40余人). Holding
    the number rather than a flag lets any other count, however it is written, be exact again.

    One that `is_from_news` was first recorded from a news item, and not from a ledger or a plan.
    `notice` is the clerk's own wording, and `notice_terms` the time and place that it announced.
    """

    NOT_LOGGED = frozenset({"notice", "notice_terms"})  # a notice may name a resident

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    kind = models.CharField("种类", max_length=16, choices=EventKind)
    title = models.CharField("名称", max_length=200)
    held_on = models.DateField("日期", null=True, blank=True)
    ended_on = models.DateField("结束日期", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    hours = models.CharField("几点", max_length=40, blank=True)
    length = models.CharField(
        "误工时长", max_length=10, choices=Length, blank=True, default="", db_default=""
    )
    place = models.CharField("地点", max_length=100, blank=True)
    home = models.ForeignKey(
        Home, verbose_name="代表之家", on_delete=models.PROTECT, null=True, blank=True
    )
    group = models.ForeignKey(
        Group, verbose_name="代表小组", on_delete=models.SET_NULL, null=True, blank=True
    )

    campaign = models.CharField("所属专项", max_length=60, blank=True)
    industry = models.CharField("涉及产业", max_length=20, blank=True)
    more_than = models.PositiveIntegerField("代表人数多于", null=True, blank=True)
    is_from_news = models.BooleanField("据信息稿登记", default=False, db_default=False)
    news_genre = models.CharField(
        "计入简报信息", max_length=12, choices=NewsGenre, blank=True, default="", db_default=""
    )
    allowance = models.CharField(
        "误工补贴", max_length=4, choices=Allowance, blank=True, default="", db_default=""
    )
    notice = models.TextField("通知原文", blank=True, default="", db_default="")
    notice_terms = models.TextField("通知的时间地点", blank=True, default="", db_default="")

    class Meta:
        verbose_name = "会议活动"
        ordering = ["held_on", "pk"]
        indexes = [models.Index(fields=["township", "held_on"])]
        constraints = [
            models.CheckConstraint(
                condition=Q(ended_on__isnull=True) | Q(ended_on__gte=F("held_on")),
                name="event_ends_after_it_starts",
                violation_error_message="结束日期不能早于开始日期",
            )
        ]

    def __str__(self) -> str:
        day = f"{self.held_on:%Y-%m}" if self.held_on and self.month_only else self.held_on
        return f"{day or '未定日期'} {self.title}"

    @property
    def dated_title(self) -> str:
        """The event as a message names it: 1月8日“视察河道”; without a day that is not known."""
        day = format_month_day(self.held_on) if self.held_on and not self.month_only else ""
        return f"{day}“{self.title}”"

    @property
    def day_words(self) -> str:
        """Its first day as far as that is known: 8月3日, 8月 or 日期不详."""
        if self.held_on is None or self.year_only:
            return "日期不详"
        return f"{self.held_on.month}月" if self.month_only else format_month_day(self.held_on)

    def head_count(self, stored: int | None) -> int | None:
        """Return a register's count of deputies, as MoreThan if it is only a lower bound."""
        return MoreThan(stored) if stored and stored == self.more_than else stored


class Presence(TextChoices):
    PRESENT = "present", "出席"
    SICK = "sick", "病假"
    PRIVATE = "private", "事假"
    LEAVE = "leave", "请假"
    ABSENT = "absent", "未经批准缺席"


ON_LEAVE = (Presence.SICK, Presence.PRIVATE, Presence.LEAVE)


class Way(TextChoices):
    """How attendance was recorded; paper counts as much as a phone."""

    CALLED = "called", "点名"
    PASTED = "pasted", "接龙"
    PAPER = "paper", "纸上签到"
    SCANNED = "scanned", "扫码"
    MENTIONED = "named", "文中提到"  # others may have come too, so it gives no count


UNNAMED = "未记名"


class ByName(models.Manager["Attendance"]):
    """Only the attendance rows that have a person."""

    def get_queryset(self) -> RowQuerySet[Attendance]:
        return RowQuerySet(self.model, using=self._db).filter(person__isnull=False)

    def counted(self) -> RowQuerySet[Attendance]:
        return self.get_queryset().counted()


class Attendance(Row):
    """G10: one deputy at one event or, without a person, a count of unnamed `heads`.

    `objects` has only the named rows. Figures and register lists use `everybody`, which has all.
    """

    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.PROTECT, related_name="attendances"
    )
    # whoever asks `objects` always gets a person; only `everybody` has lines without one
    person: models.ForeignKey[Person | None, Person] = models.ForeignKey(  # type: ignore[assignment]
        Person,
        verbose_name="代表",
        on_delete=models.PROTECT,
        related_name="attendances",
        null=True,
        blank=True,
    )
    heads = models.PositiveIntegerField("未记名人数", default=1)
    presence = models.CharField("到会情况", max_length=8, choices=Presence)
    reason = models.CharField("事由", max_length=100, blank=True)
    approver = models.CharField("批准人", max_length=40, blank=True)
    approved_on = models.DateField("批准日期", null=True, blank=True)
    way = models.CharField("签到方式", max_length=8, choices=Way, blank=True)
    came_at = models.DateTimeField("签到时间", null=True, blank=True)

    everybody = RowQuerySet.as_manager()
    objects: ClassVar[ByName] = ByName()

    class Meta:
        verbose_name = "出席请假"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["event", "presence"],
                condition=Q(person__isnull=True),
                name="attendance_one_number_of_each_presence",
                violation_error_message="这次会议活动的未记名人数已登记",
            ),
            models.UniqueConstraint(
                fields=["event", "person"],
                name="attendance_once_per_event_and_person",
                violation_error_message="这位代表在这次会议活动中已登记",
            ),
        ]

    def __str__(self) -> str:
        who = self.unnamed() if self.person_id is None else self.person
        return f"{who} {self.get_presence_display()}"

    @property
    def who(self) -> int:
        """The key of the person. Raises ValueError for a line without one."""
        if self.person_id is None:
            raise ValueError(self.unnamed())
        return self.person_id

    def count_heads(self) -> None:
        """Set `heads` to one if the row names a person."""
        if self.person_id is not None:
            self.heads = 1

    def unnamed(self) -> str:
        """Return the text shown instead of a name: 44人（未记名）."""
        return f"{self.heads}人（{UNNAMED}）"


class Outing(models.Model):
    """A deputy who came leaves the room; without `back_at` they have not come back."""

    attendance = models.ForeignKey(
        Attendance, verbose_name="出席请假", on_delete=models.CASCADE, related_name="outings"
    )
    left_at = models.DateTimeField("离会时间")
    back_at = models.DateTimeField("返回时间", null=True, blank=True)

    class Meta:
        verbose_name = "中途离会"
        ordering = ["left_at", "pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(back_at__isnull=True) | Q(back_at__gte=F("left_at")),
                name="outing_ends_after_it_starts",
                violation_error_message="返回时间不能早于离会时间",
            ),
            models.UniqueConstraint(
                fields=["attendance"],
                condition=Q(back_at__isnull=True),
                name="outing_one_at_a_time",
                violation_error_message="这位代表已经离会",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.attendance.person}中途离会"


class Told(TextChoices):
    MESSAGE = "message", "消息"
    PHONE = "phone", "电话"
    PAPER = "paper", "书面"


class Invitation(models.Model):
    """How and when a person was notified of an event."""

    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.CASCADE, related_name="invitations"
    )
    person = models.ForeignKey(Person, verbose_name="代表", on_delete=models.PROTECT)
    way = models.CharField("通知方式", max_length=8, choices=Told)
    told_at = models.DateTimeField("通知时间")

    class Meta:
        verbose_name = "会议通知"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["event", "person"],
                name="invitation_once_per_event_and_person",
                violation_error_message="这位代表已经通知过",
            )
        ]

    def __str__(self) -> str:
        return f"{self.person}（{self.get_way_display()}）"


class SignUp(models.Model):
    """A deputy has said that they will come. It counts in no figure, and preselects the roll."""

    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.CASCADE, related_name="sign_ups"
    )
    person = models.ForeignKey(Person, verbose_name="代表", on_delete=models.PROTECT)

    class Meta:
        verbose_name = "报名"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["event", "person"],
                name="sign_up_once_per_event_and_person",
                violation_error_message="这位代表已经报名",
            )
        ]

    def __str__(self) -> str:
        return str(self.person)


class UnclearReply(SealingModel):
    """A line of a sign-up chain that did not say clearly who comes or asks leave.

    `person` is whom it names, or whom the clerk chose. A settled line is kept with its `presence`,
    so that pasting the chain again does not ask again; without one, it was set aside.
    """

    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.CASCADE, related_name="unclear_replies"
    )
    line = models.CharField("接龙原话", max_length=200)
    person = models.ForeignKey(
        Person, verbose_name="代表", null=True, blank=True, on_delete=models.PROTECT
    )
    is_settled = models.BooleanField("已确认", default=False)
    presence = models.CharField("来或请假", max_length=12, choices=Presence.choices, blank=True)

    class Meta:
        verbose_name = "待确认的回话"
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.person or "")


class EventCorrection(Correction):
    """A corrected vote, name, roll or payment of a meeting."""

    event = models.ForeignKey(
        Event, verbose_name="会议活动", on_delete=models.CASCADE, related_name="corrections"
    )
