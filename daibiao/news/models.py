"""The files of a dropped folder: news items until they are recorded, and all the others."""

from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.records.activities.models import Bulletin
from daibiao.records.events.models import Event


class ItemState(TextChoices):
    WAITING = "waiting", "待核对"
    RECORDED = "recorded", "已登记"
    SET_ASIDE = "set_aside", "不登记"
    FILED = "filed", "不是信息稿"


class TakenFor(TextChoices):
    NEWS = "news", "信息稿"
    PHOTO = "photo", "照片"
    TABLE = "table", "表格"
    REPORT = "report", "往年的报告"
    REPEAT = "repeat", "重复的文件"
    UNREAD = "unread", "没有读入"


class NewsItem(SealingModel):
    """One dropped file. It is attached to it while that is needed.

    `day` to `doubt` are what the text was read to say, kept so that a list need not read every
    text again. Recording moves the text and photographs to the `event`, and leaves the `digest`
    by which a second upload is known. A waiting item with an `event` has a further one to give.
    An item that tells no event is recorded as a `story`.

    A file that is `taken_for` something else is FILED, with its `outcome` in words. A photograph
    `belongs_to` an item, and the `subject` of an earlier report is the name of its template.
    """

    NOT_LOGGED = frozenset({"text", "subject"})

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    year = models.PositiveSmallIntegerField("年度")
    name = models.CharField("文件名", max_length=200)
    digest = models.CharField("原文摘要", max_length=64)
    text = models.TextField("原文", blank=True)
    state = models.CharField("状态", max_length=10, choices=ItemState, default=ItemState.WAITING)
    event = models.ForeignKey(
        Event,
        verbose_name="会议活动",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
    )
    story = models.ForeignKey(
        Bulletin,
        verbose_name="事例",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
    )
    day = models.DateField("日期", null=True, blank=True)
    kind = models.CharField("种类", max_length=20, blank=True)
    subject = models.CharField("主题", max_length=200, blank=True)
    doubt = models.CharField("疑问", max_length=300, blank=True)
    content_digest = models.CharField("文件摘要", max_length=64, blank=True, default="")
    taken_for = models.CharField("认作", max_length=10, choices=TakenFor, default=TakenFor.NEWS)
    outcome = models.CharField("去向", max_length=400, blank=True, default="")
    belongs_to = models.ForeignKey(
        "self",
        verbose_name="所属信息稿",
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="photos",
    )

    class Meta:
        verbose_name = "信息稿"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "digest"],
                name="news_item_once_for_a_town",
                violation_error_message="这份信息稿已经读入过",
            )
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def record(self) -> Event | Bulletin | None:
        return self.event or self.story
