"""Models of inspection checklists, and of events reported to the province's platform."""

from django.db import models
from django.db.models import Q

from daibiao.core.places.models import County, Township
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.records.events.models import Event


class Checklist(SealingModel):
    """A township's or county's inspection checklist; `items` come from `checklist.as_stored`.

    A county's stays `is_handed_down` when its only town takes it along to another server.
    """

    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.CASCADE, null=True, blank=True
    )
    county = models.ForeignKey(
        County, verbose_name="县", on_delete=models.CASCADE, null=True, blank=True
    )
    is_handed_down = models.BooleanField("县里定的", default=False)
    items = models.JSONField("条目")

    class Meta:
        verbose_name = "迎检清单"
        constraints = [
            models.UniqueConstraint(
                fields=["township", "is_handed_down"], name="checklist_once_for_a_town"
            ),
            models.UniqueConstraint(fields=["county"], name="checklist_once_for_a_county"),
            models.CheckConstraint(
                condition=Q(county__isnull=False, township__isnull=True)
                | Q(county__isnull=True, township__isnull=False),
                name="checklist_of_one_place",
                violation_error_message="清单要么是本镇的，要么是全县的",
            ),
        ]

    def __str__(self) -> str:
        return "迎检清单"


class PlatformMark(models.Model):
    """A note that the office has entered an event into the province's platform (已报)."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    event = models.OneToOneField(
        Event, verbose_name="会议活动", on_delete=models.CASCADE, related_name="+"
    )
    marked_on = models.DateField("标记日期")

    class Meta:
        verbose_name = "已报上级平台"

    def __str__(self) -> str:
        return "已报上级平台"
