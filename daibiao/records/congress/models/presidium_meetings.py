"""The register of presidium meetings (G09 主席团会议记录)."""

from django.db import models

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.import_defaults import Basis, ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import RegisterImportHints, Stage
from daibiao.core.registers.register import FieldReader, Register
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.lib import numbered_items
from daibiao.lib.typed_dates import Timing
from daibiao.records.events.bounds import no_more_than_in_office
from daibiao.records.events.columns import HOURS, LENGTH, REMARK
from daibiao.records.events.models import Event


class PresidiumMeeting(SealingModel, NotesFilled):
    event = models.OneToOneField(Event, on_delete=models.CASCADE, related_name="presidium_meeting")
    number = models.PositiveSmallIntegerField("会议次序", null=True, blank=True)
    host = models.CharField("主持人", max_length=40, blank=True)
    due = models.PositiveIntegerField("应到", null=True, blank=True)
    present = models.PositiveIntegerField("实到", null=True, blank=True)
    decision = models.TextField("议定事项", blank=True)

    class Meta:
        verbose_name = "主席团会议"
        ordering = ["event__held_on", "pk"]

    def __str__(self) -> str:
        return str(self.event)


class PresidiumTopic(SealingModel):
    meeting = models.ForeignKey(PresidiumMeeting, on_delete=models.CASCADE, related_name="topics")
    text = models.CharField("议题", max_length=200)

    class Meta:
        verbose_name = "主席团议题"
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text

    @classmethod
    def from_text(cls, text: str) -> PresidiumTopic:
        return cls(text=text)


def build_title(read: FieldReader) -> str:
    number = read("number")
    return f"第{number}次主席团会议" if number else "主席团会议"


def _topics_from_decisions(line: ParsedLineView) -> tuple[str, ...] | None:
    """Return the decisions as topics if the sheet has no topic column; else None."""
    return None if line.has("topics") else numbered_items.split(line.text("decision")) or None


REGISTER = Register(
    code="G09",
    slug="presidium-meetings",
    name="主席团会议记录",
    page_name="主席团会议",
    model=PresidiumMeeting,
    township="event__township",
    standing="event__standing",
    day="event__held_on",
    title="event__title",
    listable_by_title=True,
    select_related=("topics",),
    event_kind="presidium",
    default_title=build_title,
    attendance_fields=(("due", "expected"), ("present", "present")),
    child_parsers=(("topics", PresidiumTopic.from_text),),
    followed_by=("special-reports", "appraisals", "materials", "bulletins"),
    rules=(no_more_than_in_office("present"),),
    plan_keywords=("主席团会",),
    columns=(
        Column(field="number", heading="会议次序", kind=Kind.NUMBER, aliases=("会次", "次数")),
        Column(
            field="event__held_on",
            heading="时间",
            kind=Kind.DATE,
            timing=Timing.EITHER,
            aliases=("会议时间",),
        ),
        HOURS,
        LENGTH,
        Column(field="event__place", heading="会议地点", aliases=("地点",)),
        Column(field="host", heading="主持人", kind=Kind.NAMES),
        Column(field="due", heading="应到", kind=Kind.NUMBER, aliases=("应到人数",), unit="人"),
        Column(field="present", heading="实到", kind=Kind.NUMBER, aliases=("实到人数",), unit="人"),
        Column(
            field="topics",
            heading="议题",
            kind=Kind.ITEMS,
            aliases=("研究事项", "会议议题"),
            example="1、研究视察方案\n2、督办代表建议",
        ),
        Column(field="decision", heading="议定事项", aliases=("决定事项",)),
        REMARK,
    ),
    import_hints=RegisterImportHints(
        shares_sheet=True,
        attendees_field="present",
        similar_register="sessions",
        aliases=("主席团会议登记", "主席团会议台账"),
        stage=Stage.EVENTS,
        defaults=(
            ImportDefault(
                "topics",
                _topics_from_decisions,
                "表里没有议题一栏，按议定事项逐项登记议题",
                basis=Basis.CELL,
            ),
        ),
    ),
)
