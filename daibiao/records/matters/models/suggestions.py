"""The register of deputies' suggestions, criticisms and opinions (G12 代表建议).

See 代表法 24, 36 and 51.
"""

import re
from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db import models
from django.db.models import TextChoices, prefetch_related_objects

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.former_values import values_on
from daibiao.core.registers.import_defaults import Basis, ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import ColumnImportHints, MatterStep, RegisterImportHints
from daibiao.core.registers.joined_fields import JoinedFields, WriteContext
from daibiao.core.registers.past_view import PastView, rewound_day
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import Advice, UniqueRule
from daibiao.core.registers.standing import Row
from daibiao.lib.date_ranges import YearOnly
from daibiao.lib.numerals import NUMERAL
from daibiao.lib.typed_dates import Timing
from daibiao.records.matters.history import DatedField
from daibiao.records.matters.models.implied_days import OF_A_SUGGESTION
from daibiao.records.matters.models.outcomes import OUTCOME_LINE_COLUMN, OUTCOME_LINE_LENGTH
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.rules import none_before, warn_of_several_matters


class Fate(TextChoices):
    """What became of the paper before any handling."""

    ACCEPTED = "accepted", "立案"
    NOT_ACCEPTED = "not_accepted", "不予立案"
    WITHDRAWN = "withdrawn", "撤回"


class ResultClass(TextChoices):
    A = "A", "A类（已解决）"
    B = "B", "B类（正在解决）"
    C = "C", "C类（列入计划）"
    D = "D", "D类（说明解释）"


CLASSES_WITH_COMMITMENT = (ResultClass.B, ResultClass.C)  # to be solved by a stated date


class SuggestionTopic(TextChoices):
    """The field (领域) of a suggestion. Values shared with an opinion's topic mean the same."""

    ROADS = "roads", "道路交通"
    WATER = "water", "农田水利"
    POWER = "power", "电力通信"
    ENVIRONMENT = "environment", "人居环境"
    INDUSTRY = "industry", "产业发展"
    EDUCATION = "education", "教育"
    HEALTH = "health", "医疗卫生"
    WELFARE = "welfare", "社会保障"
    LAND = "land", "土地林权"
    CULTURE = "culture", "文化体育"
    GOVERNANCE = "governance", "社会治理"
    OTHER = "other", "其他"


class Suggestion(Row, NotesFilled):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    number = models.CharField("建议号", max_length=20, blank=True)
    received_on = models.DateField("收到时间", null=True, blank=True)
    in_session = models.BooleanField("会上提出", null=True, blank=True)
    session_named = models.CharField(
        "提出会次", max_length=60, blank=True, default="", db_default=""
    )
    # Derived from the three columns above by `office/entries/session_links.py`.
    session = models.ForeignKey(
        "events.Event",
        verbose_name="所属会议",
        on_delete=models.SET_NULL,
        related_name="suggestions",
        null=True,
        blank=True,
    )
    title = models.CharField("标题", max_length=200)
    content = models.TextField("建议正文", blank=True)
    # As they were written before the speaker of `opinion` asked for secrecy; for the clerk alone.
    hidden_title = models.CharField(
        "保密以前的建议标题", max_length=200, blank=True, default="", db_default=""
    )
    hidden_content = models.TextField("保密以前的建议正文", blank=True, default="", db_default="")
    topic = models.CharField("领域", max_length=12, choices=SuggestionTopic, blank=True)
    lead = models.ForeignKey(
        Person,
        verbose_name="领衔代表",
        on_delete=models.PROTECT,
        related_name="suggestions",
        null=True,
        blank=True,
    )
    cosponsors = models.ManyToManyField(
        Person, verbose_name="附议代表", related_name="cosponsored", blank=True
    )
    cosign_until = models.DateField("附议截止日期", null=True, blank=True)
    reviewed_on = models.DateField("审核日期", null=True, blank=True)
    lead_unit = models.ForeignKey(
        HandlingUnit,
        verbose_name="主办单位",
        on_delete=models.PROTECT,
        related_name="leads",
        null=True,
        blank=True,
    )
    assist_unit = models.ForeignKey(
        HandlingUnit,
        verbose_name="协办单位",
        on_delete=models.PROTECT,
        related_name="assists",
        null=True,
        blank=True,
    )
    fate = models.CharField("立案情况", max_length=14, choices=Fate, default=Fate.ACCEPTED)
    handed_over_on = models.DateField("交办日期", null=True, blank=True)
    due_on = models.DateField("应答复时间", null=True, blank=True)
    consulted_on = models.DateField("面商时间", null=True, blank=True)
    replied_on = models.DateField("答复时间", null=True, blank=True)
    result_class = models.CharField("办理结果", max_length=1, choices=ResultClass, blank=True)
    # Of the latest reply; its class already says whether the thing was done.
    outcome_line = models.CharField("一句话结果", max_length=OUTCOME_LINE_LENGTH, blank=True)
    satisfaction = models.CharField("代表评价", max_length=12, choices=Satisfaction, blank=True)
    concluded_on = models.DateField("办结日期", null=True, blank=True)
    is_key = models.BooleanField("重点督办", null=True, blank=True)
    published_on = models.DateField("答复公开日期", null=True, blank=True)
    fate_on = models.DateField("不予立案或撤回的日期", null=True, blank=True)
    first_result_class = models.CharField(
        "第一次答复的办理结果", max_length=1, choices=ResultClass, blank=True
    )
    # What it was made from. Others that lead to it are its `source_opinions` and `source_bills`.
    opinion = models.ForeignKey(
        "matters.Opinion",
        verbose_name="来自群众意见",
        on_delete=models.SET_NULL,
        related_name="suggestions",
        null=True,
        blank=True,
    )
    bill = models.ForeignKey(
        "matters.Bill",
        verbose_name="来自议案",
        on_delete=models.SET_NULL,
        related_name="suggestions",
        null=True,
        blank=True,
    )
    # 并案: the same units handle both, and each keeps its own reply, rating and count.
    merged_into = models.ForeignKey(
        "self",
        verbose_name="并入的建议",
        on_delete=models.SET_NULL,
        related_name="merged",
        null=True,
        blank=True,
    )

    COMES_ABOUT = (DatedField("fate", day="fate_on"),)

    class Meta:
        verbose_name = "代表建议"
        ordering = ["received_on", "pk"]
        indexes = [models.Index(fields=["township", "received_on"])]

    def __str__(self) -> str:
        return self.title

    def is_asked(self) -> bool:
        """Whether a unit waits for the presidium's answer."""
        return self.open_request() is not None

    def open_request(self) -> Any:
        """Return an unanswered request of a unit at work, or None. Uses prefetched rows."""
        parts = (part for part in self.handlings.all() if part.ended_on is None)
        return next((row for part in parts for row in part.requests.all() if not row.answer), None)

    def last_round(self) -> Any:
        """The newest row of `rounds`; None where it was handled only once."""
        return [None, *self.rounds.all()][-1] if self.pk else None

    def is_closed_by_rating(self, unsaved: Any = None) -> bool:
        """Whether the deputy accepts the latest reply, and no promise is left to follow up.

        A reply of class B or C promises something even if nobody has entered what.
        `unsaved` is the latest round, if that is yet to be stored.
        """
        if self.satisfaction in {"", Satisfaction.DISSATISFIED} or self.fate != Fate.ACCEPTED:
            return False
        if not (unsaved or self.last_round() or self).replied_on:
            return False
        promises = list(self.commitments.all()) if self.pk else []
        if not promises:
            return self.result_class not in CLASSES_WITH_COMMITMENT
        return all(promise.done_on or promise.withdrawn_on for promise in promises)


def latest_reply(row: Suggestion) -> str:
    """Return the words of the latest reply letter, or "" if there is none."""
    letters = list(row.letters.all()) if row.pk else []
    if day := rewound_day(row):
        later = {one.number for one in row.rounds.all() if (one.replied_on or date.max) > day}
        letters = [letter for letter in letters if row.replied_on and letter.round not in later]
    return letters[-1].words if letters else ""


def _restore_rounds(rows: Sequence[Suggestion], day: date) -> None:
    """Give each row the deadline, result and rating that it had on `day`, as the figures do."""
    prefetch_related_objects(rows, "rounds", "ratings")
    deadlines = values_on(Suggestion, "due_on", day)
    former_ratings = values_on(Suggestion.ratings.field.model, "result", day)
    for row in rows:
        if row.pk in deadlines:
            row.due_on = date.fromisoformat(deadlines[row.pk]) if deadlines[row.pk] else None
        replies = [(one.replied_on, one.result_class) for one in row.rounds.all() if one.replied_on]
        if any(replied_on > day for replied_on, _ in replies):
            earlier = [result for replied_on, result in replies if replied_on <= day]
            row.result_class = [row.first_result_class or row.result_class, *earlier][-1]
            row.outcome_line = ""  # only that of the latest reply is stored
        later = [one.replied_on for one in row.rounds.all() if one.handed_over_on]
        later += [rating.said_on for rating in row.ratings.all()]
        if any(one and one > day for one in later):
            row.satisfaction = _rating_on(row, day, former_ratings)


def _rating_on(row: Suggestion, day: date, former_ratings: dict[int, str]) -> str:
    """Return the deputy's latest rating by `day`, or "" if there was none."""
    ratings = list(row.ratings.all())
    for rating in reversed(ratings):
        if rating.said_on <= day:
            return rating.result
        if rating.first_said_on and rating.first_said_on <= day:
            return former_ratings.get(rating.pk, rating.result_before)
    # A further round implies 不满意, even if the day of that rating was not recorded.
    return "" if ratings and ratings[0].round == 1 else Satisfaction.DISSATISFIED


def _read_reply(row: Suggestion, _year: int) -> dict[str, Any]:
    letter = _current_letter(row)
    return {"reply": letter.words if letter else ""}


def _current_letter(row: Suggestion) -> Any:
    """Return the letter of the current round, or None."""
    letters, last = list(row.letters.all()) if row.pk else [], row.last_round()
    return letters[-1] if letters and (last is None or letters[-1].round == last.number) else None


def _write_reply(row: Suggestion, values: dict[str, Any], context: WriteContext) -> None:
    """Correct the words of the current round's letter; a round without one gets it."""
    if "reply" not in values:
        return
    words = values["reply"] or ""
    letter = _current_letter(row) or row.letters.model(suggestion=row)
    if last := row.last_round():
        letter.round = last.number
    is_left = words or letter.signer or letter.contact or letter.number or letter.obstacle
    if letter.pk and not is_left:
        delete(rows=[letter], township=context.township, by=context.by, verb="change")
    elif letter.words != words:
        letter.words = words
        save(row=letter, township=context.township, by=context.by)


_HAND_OVER_TITLES = ("交办表", "交办单", "交办清单", "交办一览表", "交办汇总表", "任务分解表")
_KEY_TITLE = re.compile(
    r"(?<![非含])重点(?:督办)?(?:代表)?建议(?:督办|办理|进展|情况)*(?:一览表|汇总表|清单|目录|台账|表)"
)
_SESSION_IN_TITLE = re.compile(
    rf"第?(?:[{NUMERAL}\d]{{1,4}}届(?:人民代表大会|人大|人代会)?第?)?[{NUMERAL}\d]{{1,3}}次(?:会议|人代会)"
)


def _session_by_title(line: ParsedLineView) -> str | None:
    """Return the session that the table's title names, for a row that is marked 会上."""
    if line.has("session_named") or not line.value("in_session"):
        return None
    named = set(_SESSION_IN_TITLE.findall(line.table_words))
    return named.pop() if len(named) == 1 else None


def _handed_over_by_title(line: ParsedLineView) -> YearOnly | None:
    """A list of what was handed over says so of each row that names a unit."""
    if line.has("handed_over_on") or not line.value("lead_unit"):
        return None
    is_named = any(title in line.table_words for title in _HAND_OVER_TITLES)
    return YearOnly.of((line.last_day("received_on") or line.until).year) if is_named else None


def _key_by_title(line: ParsedLineView) -> bool | None:
    return (not line.has("is_key") and bool(_KEY_TITLE.search(line.table_words))) or None


REGISTER = Register(
    code="G12",
    slug="suggestions",
    volume_view=PastView(
        restore=_restore_rounds,
        dated_facts=(
            ("reviewed_on",),
            ("handed_over_on", "due_on", "lead_unit", "assist_unit"),
            ("consulted_on",),
            ("replied_on", "result_class", "outcome_line", "satisfaction"),
            ("concluded_on",),
            ("published_on",),
            ("fate_on", "fate"),
        ),
    ),
    state="result_class",
    draft_label="草稿",
    name="代表建议办理台账",
    page_name="代表建议",
    model=Suggestion,
    day="received_on",
    title="title",
    listable_by_title=True,
    auto_numbered=True,
    derived=OF_A_SUGGESTION,
    joined_fields=JoinedFields(("reply",), _read_reply, _write_reply),
    typed_fields=(
        "number",
        "received_on",
        "lead",
        "title",
        "lead_unit",
        "replied_on",
        "result_class",
        "satisfaction",
    ),
    primary_fields=("received_on", "lead", "title", "content"),
    rules=(
        *none_before(
            "收到时间", handed_over_on="交办日期", replied_on="答复时间", concluded_on="办结日期"
        ),
        Advice(
            code="several_matters",
            fields=("title", "content"),
            warn=lambda row, _: warn_of_several_matters(row.title or "", row.content or ""),
        ),
        UniqueRule(
            code="number_used_twice",
            fields=("number", "received_on", "title"),
            same=("number", "received_on__year", "in_session"),
            unlike="title",
            message="建议号{row.number}本年用了两次，两件的标题不同，建议都登记、都统计",
            advice="两件都登记",
            evidence="两件的标题和内容不同",
        ),
        UniqueRule(
            code="told_twice",
            fields=("title", "received_on"),
            same=("title", "received_on"),
            message="台账里已有同一天收到的“{row.title}”，再登记就是两件",
        ),
    ),
    day_order=("handed_over_on", "replied_on", "concluded_on"),
    columns=(
        Column(field="number", heading="建议号", aliases=("建议编号", "编号"), example="1"),
        Column(
            field="received_on",
            heading="收到时间",
            kind=Kind.DATE,
            aliases=("提出时间",),
            required=True,
        ),
        Column(
            field="in_session",
            heading="会上会下",
            kind=Kind.YES_NO,
            aliases=("提出方式", "是否会议期间"),
            value_aliases=(
                ("会上", "yes"),
                ("会下", "no"),
                ("大会期间", "yes"),
                ("闭会期间", "no"),
            ),
        ),
        Column(
            field="title",
            heading="建议标题",
            aliases=("建议内容", "标题", "案由"),
            required=True,
            example="关于硬化产业路的建议",
        ),
        Column(
            field="content",
            heading="建议正文",
            hidden_in_list=True,
            aliases=("建议全文",),
            help="一事一议：什么问题、在哪里、建议怎么办",
        ),
        Column(
            field="lead",
            heading="领衔代表",
            kind=Kind.PERSON,
            aliases=("建议人", "提出代表"),
            import_hints=ColumnImportHints(overflow_field="cosponsors"),
        ),
        Column(
            field="cosponsors",
            heading="附议代表",
            kind=Kind.PERSONS,
            aliases=("联名代表",),
            hidden_in_list=True,
        ),
        Column(field="reviewed_on", heading="审核日期", kind=Kind.DATE, aliases=("审核时间",)),
        Column(
            field="lead_unit",
            heading="主办单位",
            kind=Kind.UNIT,
            aliases=("承办单位",),
            presidium_only=True,
        ),
        Column(
            field="assist_unit",
            heading="协办单位",
            kind=Kind.UNIT,
            aliases=("会办单位",),
            presidium_only=True,
        ),
        Column(
            field="handed_over_on",
            heading="交办日期",
            kind=Kind.DATE,
            aliases=("交办时间", "交办"),
            presidium_only=True,
        ),
        Column(
            field="due_on",
            heading="应答复时间",
            kind=Kind.DATE,
            timing=Timing.FUTURE,
            runs_from="handed_over_on",
            aliases=("办理期限", "限办"),
            presidium_only=True,
        ),
        Column(
            field="consulted_on", heading="面商时间", kind=Kind.DATE, aliases=("沟通时间", "面商")
        ),
        Column(
            field="replied_on", heading="答复时间", kind=Kind.DATE, aliases=("答复日期", "答复")
        ),
        Column(
            field="result_class",
            heading="办理结果",
            kind=Kind.CHOICE,
            choices=ResultClass,
            aliases=("答复类别", "结果类别"),
        ),
        Column(
            field="reply",
            heading="答复内容",
            is_prose=True,
            hidden_in_list=True,
            compute=latest_reply,
            prefetch=("letters",),
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        OUTCOME_LINE_COLUMN,
        Column(
            field="satisfaction",
            heading="代表评价",
            kind=Kind.CHOICE,
            choices=Satisfaction,
            aliases=("满意情况", "满意度"),
        ),
        Column(
            field="concluded_on", heading="办结日期", kind=Kind.DATE, aliases=("办结时间", "办结")
        ),
        Column(
            field="is_key",
            heading="重点督办",
            hidden_in_list=True,
            kind=Kind.YES_NO,
            aliases=("重点建议",),
        ),
        Column(
            field="published_on",
            heading="答复公开日期",
            kind=Kind.DATE,
            aliases=("公开日期",),
            help="从这一天起，扫码的人都能看到这件建议的标题和答复；不公开的请空着",
            import_hints=ColumnImportHints(needs_heading=True, publishes=True),
        ),
        Column(field="fate", heading="立案情况", kind=Kind.CHOICE, choices=Fate),
        Column(
            field="topic",
            heading="领域",
            kind=Kind.CHOICE,
            choices=SuggestionTopic,
            aliases=("所属领域", "建议领域", "涉及领域"),
            hidden_in_list=True,
            import_hints=ColumnImportHints(ignore_if_unreadable=True),
        ),
        Column(
            field="session_named",
            heading="提出会次",
            hidden_in_list=True,
            help="收到时间不在会期里的，写明是哪次会议，如“第七次会议”",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("代表建议台账", "建议台账", "建议办理情况"),
        identity=("received_on", "title", "standing"),
        fallback_dates=("reviewed_on", "handed_over_on"),
        deciding_facts=("in_session", "received_on", "handed_over_on", "due_on", "replied_on"),
        deputy_field="lead",
        defaults=(
            ImportDefault(
                "handed_over_on",
                _handed_over_by_title,
                "按表名记为已交办，日期不详",
                basis=Basis.TITLE,
            ),
            ImportDefault("is_key", _key_by_title, "按表名记为重点督办", basis=Basis.TITLE),
            ImportDefault(
                "session_named", _session_by_title, "按表名记入这次会议", basis=Basis.TITLE
            ),
        ),
        steps=(
            MatterStep(
                "handed_over_on",
                (
                    "已交办",
                    "在办",
                    "办理中",
                    "正在办理",
                    "正在办理中",
                    "承办中",
                    "已签收",
                    "待答复",
                    "已转办",
                ),
                implied_by=("consulted_on", "replied_on"),
                addressee="lead_unit",
            ),
            MatterStep("consulted_on", ("已面商",)),
            MatterStep(
                "replied_on",
                ("已答复", "已书面答复", "已回复", "已办复", "办复", "待评价", "已评价"),
                implied_by=(
                    "result_class",
                    "satisfaction",
                    "reply",
                    "concluded_on",
                ),
            ),
            MatterStep("concluded_on", ("已办结", "办结", "办理完毕")),
        ),
    ),
)
