"""The register of residents' opinions and their handling (G13 群众意见登记簿)."""

import re
from collections.abc import Iterator, Sequence
from copy import copy
from datetime import date
from typing import Any

from django.db import models

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.places.models import Home, Township, Village
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.former_values import capture_value, values_on
from daibiao.core.registers.import_hints import (
    ChoiceEvidence,
    ColumnImportHints,
    MatterStep,
    RegisterImportHints,
)
from daibiao.core.registers.masking import ANONYMOUS
from daibiao.core.registers.past_view import PastView, rewind, rewound_day
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import UniqueRule
from daibiao.core.registers.standing import Row
from daibiao.lib.masks import mask_phones
from daibiao.lib.typed_dates import Timing
from daibiao.records.matters.history import DatedField
from daibiao.records.matters.models.implied_days import OF_AN_OPINION, OPINION_EXCLUSIONS
from daibiao.records.matters.models.opinion_choices import (
    SHARED_FIELDS,
    Channel,
    Result,
    Route,
    Told,
    Topic,
    current_result_label,
)
from daibiao.records.matters.models.opinion_inference import (
    IMPORT_DEFAULTS,
    RESULT_EVIDENCE,
    ROUTE_EVIDENCE,
)
from daibiao.records.matters.models.outcomes import (
    OUTCOME_COLUMN,
    OUTCOME_LINE_COLUMN,
    OUTCOME_LINE_LENGTH,
    Outcome,
)
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.secrecy import (
    NO_SUMMARY,
    guard_lifting,
    guard_secrecy,
    hide_speaker_in,
    move_places,
    phones_of_speaker,
)
from daibiao.records.matters.rules import none_before

SECRET = f"{ANONYMOUS}（要求保密）"
_PSEUDONYM = re.compile(rf"{ANONYMOUS}\d+号")
# What each round of handling has of its own; a `Rework` has columns of the same names.
ROUND_FIELDS = (
    "due_on",
    "result",
    "resulted_on",
    "answer",
    "outcome",
    "outcome_line",
    "told_on",
    "told_by",
    "satisfaction",
)

ROUND_VIEW = PastView(
    dated_facts=(
        ("resulted_on", "result", "answer", "outcome", "outcome_line"),
        ("told_on", "told_by", "satisfaction"),
    )
)


class Opinion(Row, NotesFilled):
    # no index of its own: those of the list begin with it
    township = models.ForeignKey(
        Township, verbose_name="乡镇", on_delete=models.PROTECT, db_index=False
    )
    received_on = models.DateField("日期", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    channel = models.CharField("收集渠道", max_length=10, choices=Channel, blank=True)
    home = models.ForeignKey(
        Home, verbose_name="代表之家", on_delete=models.PROTECT, null=True, blank=True
    )
    deputy = models.ForeignKey(
        Person,
        verbose_name="接待代表",
        on_delete=models.PROTECT,
        related_name="opinions",
        null=True,
        blank=True,
    )
    speaker = models.CharField("反映人", max_length=60, blank=True)
    phone = models.CharField("电话", max_length=40, blank=True)
    secret = models.BooleanField("要求保密", default=False)
    # A confidential speaker's details; no list, export or paper reads these.
    hidden_speaker = models.CharField("保密的反映人", max_length=60, blank=True)
    hidden_phone = models.CharField("保密的电话", max_length=40, blank=True)
    # Their own words; `content` then holds the clerk's summary, so every reader of it is safe.
    hidden_content = models.TextField("保密的原话", blank=True)
    # Their village, and the village's home at which they spoke, which would tell the same.
    hidden_village = models.ForeignKey(
        Village,
        verbose_name="保密的所在村",
        on_delete=models.PROTECT,
        related_name="+",
        null=True,
        blank=True,
        db_index=False,
    )
    hidden_home = models.ForeignKey(
        Home,
        verbose_name="保密的代表之家",
        on_delete=models.PROTECT,
        related_name="+",
        null=True,
        blank=True,
        db_index=False,
    )
    is_erased = models.BooleanField("个人信息已删除", default=False)
    village = models.ForeignKey(
        Village, verbose_name="所在村", on_delete=models.PROTECT, null=True, blank=True
    )
    topic = models.CharField("意见类别", max_length=12, choices=Topic, blank=True)
    content = models.TextField("反映内容")
    route = models.CharField("处理方式", max_length=12, choices=Route, blank=True)
    unit = models.ForeignKey(
        HandlingUnit, verbose_name="办理单位", on_delete=models.PROTECT, null=True, blank=True
    )
    handed_over_on = models.DateField("交办时间", null=True, blank=True)
    due_on = models.DateField("要求办结时间", null=True, blank=True)
    result = models.CharField("办理结果", max_length=10, choices=Result, default=Result.OPEN)
    resulted_on = models.DateField("办结时间", null=True, blank=True)
    answer = models.TextField("答复内容", blank=True)
    outcome = models.CharField("解决情况", max_length=10, choices=Outcome, blank=True)
    outcome_line = models.CharField("一句话结果", max_length=OUTCOME_LINE_LENGTH, blank=True)
    told_on = models.DateField("反馈时间", null=True, blank=True)
    told_by = models.CharField("反馈方式", max_length=8, choices=Told, blank=True)
    satisfaction = models.CharField("满意度", max_length=12, choices=Satisfaction, blank=True)
    merged_into = models.ForeignKey(
        "self",
        verbose_name="并入",
        on_delete=models.PROTECT,
        null=True,
        blank=True,
        db_index=False,
    )
    routed_on = models.DateField("定下处理方式的日期", null=True, blank=True)
    route_before = models.CharField("先前的处理方式", max_length=12, choices=Route, blank=True)
    rated_on = models.DateField("评价日期", null=True, blank=True)
    passed_on = models.DateField("代表转交日期", null=True, blank=True)
    # Who answers a letter in place of a deputy who has left office; `deputy` stays who received it.
    successor = models.ForeignKey(
        Person,
        verbose_name="接办代表",
        on_delete=models.PROTECT,
        related_name="+",
        null=True,
        blank=True,
        db_index=False,
    )
    succeeded_on = models.DateField("接办日期", null=True, blank=True)
    merged_on = models.DateField("并入的日期", null=True, blank=True)
    # Set while the unit or deputy who must answer has no account and has not been telephoned.
    unreached_since = models.DateField("待电话转告的起始日期", null=True, blank=True)
    interim_reply = models.TextField("代表的回话", blank=True)
    interim_on = models.DateField("代表回话日期", null=True, blank=True)
    # The record in which it goes on; see `office/entries/decisions.py`.
    next_suggestion = models.ForeignKey(
        "matters.Suggestion",
        verbose_name="对应的代表建议",
        on_delete=models.SET_NULL,
        related_name="source_opinions",
        null=True,
        blank=True,
        db_index=False,
    )
    next_project = models.ForeignKey(
        "supervision.LivelihoodProject",
        verbose_name="对应的民生实事项目",
        on_delete=models.SET_NULL,
        related_name="source_opinions",
        null=True,
        blank=True,
        db_index=False,
    )

    COMES_ABOUT = (DatedField("route", day="routed_on", before="route_before"),)
    DECIDING = frozenset(["standing", "hidden_speaker", "hidden_phone", *SHARED_FIELDS])
    DECIDES_WHEN_NEW = False

    class Meta:
        verbose_name = "群众意见"
        ordering = ["received_on", "pk"]
        # Covers every filter of the list, so that counting reads only the index.
        indexes = [
            models.Index(
                fields=[
                    "township",
                    "received_on",
                    "id",
                    "standing",
                    "result",
                    "village",
                    "channel",
                    "home",
                    "topic",
                    "route",
                    "unit",
                    "satisfaction",
                ],
                name="opinion_list",
            ),
            # For the list's main filter.
            models.Index(fields=["township", "result", "received_on"], name="opinion_result"),
            models.Index(
                fields=["merged_into"],
                name="opinion_merged",
                condition=models.Q(merged_into__isnull=False),
            ),
            models.Index(
                fields=["successor"],
                name="opinion_successor",
                condition=models.Q(successor__isnull=False),
            ),
            models.Index(
                fields=["next_suggestion"],
                name="opinion_next_suggestion",
                condition=models.Q(next_suggestion__isnull=False),
            ),
            models.Index(
                fields=["next_project"],
                name="opinion_next_project",
                condition=models.Q(next_project__isnull=False),
            ),
        ]

    def __str__(self) -> str:
        return self.headline[:30]

    @property
    def headline(self) -> str:
        """The content, as lists name it. Those without a summary differ by their numbers."""
        is_bare = self.pk and self.content == NO_SUMMARY
        return f"保密意见{self.pk}号，待写摘要" if is_bare else self.content

    @property
    def own_home(self) -> Home | None:
        """The home at which the speaker spoke. That of a confidential opinion is not for others."""
        return self.home or self.hidden_home

    def is_asked(self) -> bool:
        """Whether a unit waits for the presidium's answer."""
        return any(not request.answer for request in self.requests.all())

    @property
    def is_letter(self) -> bool:
        """Whether a resident wrote this to one deputy, by that deputy's own code."""
        has_home = self.home_id or self.hidden_home_id
        return self.channel == Channel.SCAN and self.deputy_id is not None and not has_home

    @property
    def is_closed_by_addressee(self) -> bool:
        """Whether this is a letter that its deputy answered on a later day, with no hand-over."""
        is_own = self.is_letter and not (self.passed_on or self.handed_over_on)
        return is_own and self.result == Result.CLOSED

    @property
    def addressee(self) -> Person | None:
        """The deputy who is to answer a letter now."""
        return self.successor or self.deputy

    @property
    def addressee_id(self) -> int | None:
        return self.successor_id or self.deputy_id

    @property
    def awaits_successor(self) -> bool:
        """Whether a deputy has taken the letter over, and has neither answered nor passed it on."""
        if self.succeeded_on is None or self.passed_on:
            return False
        results = (one.resulted_on for one in (self, *self.related("reworks")))
        return not any(day and day >= self.succeeded_on for day in results)

    @property
    def escalated_on(self) -> date | None:
        """The day on which it went to the county; that may be after earlier rounds in the town."""
        return max(filter(None, (self.handed_over_on, self.routed_on)), default=None)

    @property
    def masked_content(self) -> str:
        return mask_phones(self.content)

    @property
    def own_words(self) -> str:
        """What the speaker said. Those of a confidential opinion are for the clerk alone."""
        return self.hidden_content or self.content

    @property
    def awaits_summary(self) -> bool:
        """Whether its handler cannot read the matter, or why the last answer was rejected."""
        if not self.secret:
            return False
        reasons = (one.why for one in self.related("reworks") if not one.resulted_on)
        return self.content == NO_SUMMARY or NO_SUMMARY in reasons

    def latest_round(self) -> Any:
        """Return what holds the present result and rating: the last rework, or else this row."""
        reworks, day = self.related("reworks"), rewound_day(self)
        if not reworks:
            return self
        begun = [row for row in reworks if day is None or row.asked_on <= day]
        return [self, *rewind(ROUND_VIEW, begun, day)][-1]

    def related(self, name: str) -> list[Any]:
        """Return the reworks or requests, from `with_state_relations` if that loaded them."""
        loaded: list[Any] | None = getattr(self, f"loaded_{name}", None)
        return list(getattr(self, name).all()) if loaded is None else loaded

    def has_open_rework(self) -> bool:
        """Return whether the opinion was reopened, and that round has no result yet."""
        return any(rework.resulted_on is None for rework in self.related("reworks"))

    def as_in_round(self, latest: Any) -> Opinion:
        """Return a copy with that round's deadline, result and rating; never save it."""
        shown = copy(self)
        for name in ROUND_FIELDS:
            setattr(shown, name, getattr(latest, name))
        return shown

    def in_present_round(self) -> Opinion:
        """Return the opinion as pages and files show it; never save the result."""
        latest = self.latest_round()
        return self if latest is self else self.as_in_round(latest)

    def keep_secret(self) -> None:
        """Move the speaker's details and words into or out of the hidden fields, by `secret`."""
        name = self.hidden_speaker if self.speaker == SECRET else self.speaker
        if self.is_erased and (self.phone or (name and not _PSEUDONYM.fullmatch(name))):
            self.is_erased = False  # somebody entered them again
        if self.secret:
            if self.speaker and self.speaker != SECRET:
                self.hidden_speaker = self.speaker
            self.hidden_phone = self.phone or self.hidden_phone
            self.hidden_phone = phones_of_speaker(self)
            self.speaker, self.phone = SECRET, ""
        elif self.speaker == SECRET or self.hidden_speaker or self.hidden_phone:
            self.speaker = self.hidden_speaker or self.speaker.replace(SECRET, "")
            self.phone = self.hidden_phone or self.phone
            self.hidden_speaker = self.hidden_phone = ""
        hide_speaker_in(self, self)
        move_places(self)
        if not self.secret:
            self.content, self.hidden_content = self.own_words, ""
        elif self.content and self.content != NO_SUMMARY and not self.hidden_content:
            self.content, self.hidden_content = NO_SUMMARY, self.content
            hide_speaker_in(self, self)  # by a name that only these words have

    def follow(self, main: Opinion) -> None:
        """Copy the shared fields from `main`, without saving; dates start at the merge."""
        for name in SHARED_FIELDS:
            setattr(self, name, getattr(main, name))
        if self.merged_on and self.route:
            self.routed_on = max(self.routed_on or self.merged_on, self.merged_on)
        if self.merged_on and self.result != Result.OPEN:
            self.resulted_on = max(self.resulted_on or self.merged_on, self.merged_on)

    def merged(self) -> models.QuerySet[Opinion]:
        """Return the confirmed opinions that were merged into this one."""
        others = Opinion.objects.counted().filter(merged_into=self.pk)
        return others.select_related("deputy")

    def rewritten_parts(self) -> Iterator[models.Model]:
        """Yield the reworks and requests that named a confidential speaker, rewritten."""
        parts = (*self.reworks.all(), *self.requests.all())
        yield from (part for part in parts if hide_speaker_in(part, self))

    def dependents(self, *, holds: bool) -> Iterator[models.Model]:
        """Yield the merged opinions, updated to follow this one or detached from it.

        Also yield its parts and its main opinion, where they still name a speaker who has asked
        for secrecy since.
        """
        if not holds and Opinion.objects.counted().filter(pk=self.pk).exists():
            return  # still confirmed: the call with the new values follows
        if holds and self.secret:
            yield from self.rewritten_parts()
            if self.merged_into_id:
                main = Opinion.objects.get(pk=self.merged_into_id)
                yield from main.rewritten_parts()
                if hide_speaker_in(main, main):
                    yield main
        # An answer on the spot, or a deputy's to a letter, reached only this speaker.
        alone = not holds or self.route == Route.ON_SPOT or self.result == Result.ANSWERED
        alone = alone or (not (self.route or self.unit_id) and self.is_closed_by_addressee)
        for opinion in self.merged():
            if alone:
                opinion.merged_into = None
            else:
                if opinion.route != self.route and self.routed_on:
                    yield capture_value(opinion, "route", self.routed_on)
                opinion.follow(self)
            yield opinion


def _restore_handlers(rows: Sequence[Opinion], day: date) -> None:
    """Give each row the route and the unit that it had on `day`."""
    routes = values_on(Opinion, "route", day)
    table: Any = Opinion.reworks.field.model
    reworks = table.objects.filter(asked_on__gt=day)
    # The first later rework of each opinion comes last, and names who had answered before it.
    later = reworks.exclude(former_route="").select_related("former_unit").order_by("-number")
    units = {rework.opinion_id: rework.former_unit for rework in later}
    for row in rows:
        if row.pk in units:
            row.unit = units[row.pk]
        if row.routed_on and row.routed_on > day:
            row.route = routes.get(row.pk, row.route_before)
            if not row.route and row.resulted_on is None:
                row.result, row.answer = Result.OPEN, ""
            if not row.route and row.is_closed_by_addressee:
                row.unit = None


REGISTER = Register(
    code="G13",
    slug="opinions",
    volume_view=PastView(
        restore=_restore_handlers,
        dated_facts=(
            ("handed_over_on", "due_on", "unit"),
            *ROUND_VIEW.dated_facts,
            ("rated_on", "satisfaction"),
        ),
    ),
    state="result",
    primary_fields=("received_on", "deputy", "village", "speaker", "content"),
    typed_fields=(
        "received_on",
        "deputy",
        "speaker",
        "village",
        "content",
        "secret",
        "unit",
        "handed_over_on",
        "resulted_on",
        "answer",
        "satisfaction",
    ),
    name="群众意见登记簿",
    model=Opinion,
    day="received_on",
    title="content",
    home_field="home",
    followed_by=("suggestions", "disputes"),
    derive=Opinion.keep_secret,
    guard_change=guard_secrecy,
    guard_own_undo=guard_lifting,
    derived=OF_AN_OPINION,
    exclusions=OPINION_EXCLUSIONS,
    rules=(
        *none_before(
            "反映时间", handed_over_on="交办时间", resulted_on="办结时间", told_on="反馈时间"
        ),
        UniqueRule(
            code="told_twice",
            fields=("content", "received_on", "speaker"),
            same=("speaker", "received_on", "content", "hidden_content"),
            message="{row.speaker}这一天的这句话已经登记过，再登记就是两条",
        ),
    ),
    day_order=("handed_over_on", "resulted_on", "told_on"),
    columns=(
        Column(
            field="received_on",
            heading="日期",
            kind=Kind.DATE,
            aliases=("反映时间",),
            required=True,
        ),
        Column(
            field="channel",
            heading="收集渠道",
            kind=Kind.CHOICE,
            choices=Channel,
            aliases=("反映方式",),
            import_hints=ColumnImportHints(ignore_if_unreadable=True),
        ),
        Column(field="home", heading="代表之家", kind=Kind.HOME, aliases=("接待地点",)),
        Column(field="deputy", heading="接待代表", kind=Kind.PERSON, aliases=("代表姓名",)),
        Column(
            field="speaker", heading="反映人", kind=Kind.NAMES, aliases=("来访人",), restricted=True
        ),
        Column(
            field="phone", heading="联系电话", kind=Kind.PHONE, aliases=("电话",), restricted=True
        ),
        Column(
            field="secret",
            heading="要求保密",
            hidden_in_list=True,
            kind=Kind.YES_NO,
            help="反映人、电话、所在村和原话只有本镇人大干事能看到，别人看到的是干事写的摘要",
        ),
        Column(field="village", heading="所在村", kind=Kind.VILLAGE, aliases=("村别",)),
        Column(
            field="topic",
            heading="意见类别",
            kind=Kind.CHOICE,
            choices=Topic,
            aliases=("类别",),
            import_hints=ColumnImportHints(inference=ChoiceEvidence(classified_field="content")),
        ),
        Column(
            field="content",
            heading="反映内容",
            kind=Kind.ITEMS,
            aliases=("主要内容",),
            required=True,
            is_personal=True,
            example="路灯有四盏不亮，学生放学走黑路",
        ),
        Column(
            field="route",
            heading="处理方式",
            kind=Kind.CHOICE,
            choices=Route,
            aliases=("拟办意见",),
            import_hints=ColumnImportHints(inference=ROUTE_EVIDENCE),
        ),
        Column(field="unit", heading="办理单位", kind=Kind.UNIT, aliases=("承办单位",)),
        Column(field="handed_over_on", heading="交办时间", kind=Kind.DATE, aliases=("交办",)),
        Column(
            field="due_on",
            heading="要求办结时间",
            hidden_in_list=True,
            kind=Kind.DATE,
            timing=Timing.FUTURE,
            runs_from="handed_over_on",
            aliases=("办理期限", "限办"),
            help="办理单位要在这一天以前办结；延期由主席团同意",
        ),
        Column(
            field="result",
            heading="办理结果",
            kind=Kind.CHOICE,
            choices=Result,
            aliases=("结果",),
            list_text=current_result_label,
            import_hints=ColumnImportHints(inference=RESULT_EVIDENCE),
        ),
        Column(field="resulted_on", heading="办结时间", kind=Kind.DATE, aliases=("办结",)),
        Column(
            field="answer",
            heading="答复内容",
            is_personal=True,
            hidden_in_list=True,
            help="告诉反映人的话：怎么办的，办不了是为什么。本人查回执时看到的就是它。"
            "保密意见的答复，主席团和县人大也看得到，不要写病情和家事",
        ),
        OUTCOME_COLUMN,
        OUTCOME_LINE_COLUMN,
        Column(field="told_on", heading="反馈时间", kind=Kind.DATE, aliases=("反馈",)),
        Column(
            field="told_by",
            heading="反馈方式",
            kind=Kind.CHOICE,
            choices=Told,
            import_hints=ColumnImportHints(ignore_if_unreadable=True),
        ),
        Column(
            field="satisfaction",
            heading="满意度",
            kind=Kind.CHOICE,
            choices=Satisfaction,
            aliases=("群众满意度",),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("意见建议登记", "意见登记", "社情民意登记"),
        identity=("received_on", "speaker", "content", "village", "deputy", "standing"),
        fallback_dates=("handed_over_on", "resulted_on"),
        defaults=IMPORT_DEFAULTS,
        steps=(
            MatterStep("handed_over_on", ("已交办", "已转办")),
            MatterStep("told_on", ("已反馈", "已回访"), implied_by=("satisfaction",)),
        ),
    ),
)
