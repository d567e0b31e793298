"""The register of livelihood projects (G21 民生实事项目): collected, chosen by vote, built."""

import re
from datetime import date
from functools import partial

from django.db import models
from django.db.models import Q

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.completion import Completion
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.import_defaults import (
    OTHER_COLUMNS,
    Basis,
    ImportDefault,
    ParsedLineView,
)
from daibiao.core.registers.import_hints import (
    ChoiceEvidence,
    ColumnImportHints,
    RegisterImportHints,
)
from daibiao.core.registers.past_view import PastView
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import LEFT_EMPTY, Advice, Check, Level
from daibiao.core.registers.standing import Row
from daibiao.lib.typed_dates import Timing

COMPLETE = 100  # per cent
_LATE_MONTH = 10


class ProjectRating(models.TextChoices):
    SATISFIED = "satisfied", "满意"
    BASICALLY = "basically", "基本满意"
    DISSATISFIED = "dissatisfied", "不满意"


class LivelihoodProject(Row, NotesFilled):
    """Being listed and being chosen count on their own days, or without one on `collected_on`."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    name = models.CharField("项目名称", max_length=100)
    # As it was written before the speaker of `opinion` asked for secrecy; for the clerk alone.
    hidden_name = models.CharField(
        "保密以前的项目名称", max_length=100, blank=True, default="", db_default=""
    )
    collected_on = models.DateField("征集时间", null=True, blank=True)
    candidate = models.BooleanField("列为候选", default=False)
    listed_on = models.DateField("列为候选日期", null=True, blank=True)
    voted_on = models.DateField("票决日期", null=True, blank=True)
    votes = models.PositiveIntegerField("得票数", null=True, blank=True)
    chosen = models.BooleanField("票决确定", default=False)
    budget = models.DecimalField(
        "计划投资（元）", max_digits=14, decimal_places=2, null=True, blank=True
    )
    village = models.ForeignKey(
        Village, verbose_name="实施地点", on_delete=models.PROTECT, null=True, blank=True
    )
    unit = models.CharField("实施单位", max_length=60, blank=True)
    handler = models.ForeignKey(
        HandlingUnit,
        verbose_name="对应的承办单位",
        on_delete=models.SET_NULL,
        related_name="+",
        null=True,
        blank=True,
    )
    progress = models.PositiveSmallIntegerField("进度（%）", null=True, blank=True)
    completed_on = models.DateField("竣工时间", null=True, blank=True)

    supervisors = models.ManyToManyField(
        Person,
        verbose_name="跟踪监督代表",
        related_name="supervised_livelihood_projects",
        blank=True,
    )
    appraised_on = models.DateField("年终测评日期", null=True, blank=True)
    rating = models.CharField("年终测评结果", max_length=12, choices=ProjectRating, blank=True)
    origin = models.CharField("征集出处", max_length=100, blank=True)
    opinion = models.ForeignKey(
        "matters.Opinion",
        verbose_name="来自群众意见",
        on_delete=models.SET_NULL,
        related_name="+",
        null=True,
        blank=True,
    )

    # A replaced project goes on in its row, so the number of voted projects stays.
    dropped_on = models.DateField("终止日期", null=True, blank=True)
    drop_reason = models.CharField("终止原因", max_length=100, blank=True, default="")
    replaced_on = models.DateField("替换日期", null=True, blank=True)
    replacement = models.CharField("替换为", max_length=100, blank=True, default="")
    replace_reason = models.CharField("替换原因", max_length=100, blank=True, default="")
    carried_on = models.DateField("结转日期", null=True, blank=True)
    carried_until = models.DateField("结转后期限", null=True, blank=True)
    carry_reason = models.CharField("结转原因", max_length=100, blank=True, default="")

    class Meta:
        verbose_name = "民生实事项目"
        ordering = ["collected_on", "pk"]
        indexes = [models.Index(fields=["township", "collected_on"])]
        constraints = [
            models.CheckConstraint(
                condition=Q(progress__isnull=True) | Q(progress__lte=100),
                name="project_progress_is_a_percentage",
                violation_error_message="进度不能超过百分之百",
            )
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def present_name(self) -> str:
        return self.replacement or self.name

    def clean(self) -> None:
        """Link the unit."""
        units = HandlingUnit.objects.filter(township=self.township_id, name=self.unit)
        self.handler = units.first() if self.unit else None


def _chosen_by_title(line: ParsedLineView) -> bool | None:
    """Return True in a table that is headed 票决, unless some of its projects may have lost."""
    words = line.table_words
    if "票决" not in words:
        return None
    has_losers = any(map(line.has, ("candidate", "chosen", "votes"))) or line.value("candidate")
    if has_losers or _WAS_CANDIDATE.search(words) or "征集" in words:
        return _infer_from_progress(line)
    return True


def _infer_from_progress(line: ParsedLineView) -> bool | None:
    """Return True if the table tracks progress only, which implies that the project was chosen."""
    voted = line.has("candidate") or line.has("chosen")
    is_under_way = any(map(line.has, ("progress", "completed_on")))
    if line.has("votes"):  # of those that were voted on only the chosen ones go on
        is_under_way = any(line.value(field) is not None for field in ("progress", "completed_on"))
        is_under_way |= any(_UNDER_WAY.search(cell) for cell in line.unmapped_cells)
    return True if is_under_way and not voted else None


_UNDER_WAY = re.compile(
    r"还没(?:干|做|建|修|弄)[完好]|(?:施工|建设|推进|实施|进行)中|在建|正在|已开工"
)
_CHOSEN = re.compile(
    r"(?<!未)(?<!没)(?<!没有)(?:票决(?:通过|确定|产生|入选)|入选|选上|列入实施|确定实施)"
)
_WAS_CANDIDATE = re.compile(r"候选|落选|[未没]有?(?:被)?(?:入选|票决|选上|通过票决)")
_ONLY_COLLECTED = re.compile(
    r"(?:只是?|仅|仅仅|停留在)?征集(?:阶段|到|了)?$|(?:未|没有?|暂不)(?:列入|进入?|作为?)(?:候选)?"
)


def _stage(line: ParsedLineView) -> str:
    """Return the stage in a note such as 到哪一步：候选，没票决上, or ""."""
    for text in (cell.partition("：")[2] for cell in line.unmapped_cells):
        if _ONLY_COLLECTED.match(text):
            return "collected"
        if _CHOSEN.search(text):
            return "chosen"
        if _WAS_CANDIDATE.search(text):
            return "stood"
    return ""


def _candidate_from_stage(line: ParsedLineView) -> bool | None:
    stage = _stage(line)
    return stage != "collected" if stage else None


def _chosen_from_stage(line: ParsedLineView) -> bool | None:
    stage = _stage(line)
    return stage == "chosen" if stage else None


def _voted_on(line: ParsedLineView) -> bool | None:
    """Whoever got votes was a candidate, chosen or not."""
    return True if line.value("votes") else None


def _was_put_to_vote(line: ParsedLineView) -> bool | None:
    """Return True if the row has a day of the vote; one above the table is not each project's."""
    return True if line.has("voted_on") and line.value("voted_on") is not None else None


def _unmarked_but_voted_on(line: ParsedLineView) -> bool | None:
    """An empty cell usually means no, but a day of the vote beside it speaks against that."""
    is_open = not (line.is_stated("candidate") or line.value("chosen") or line.value("votes"))
    return _was_put_to_vote(line) if is_open and line.has("candidate") else None


def _was_chosen(line: ParsedLineView) -> bool | None:
    return True if line.value("chosen") else None


def _warn_of_undated_vote(row: LivelihoodProject, today: date) -> str:
    """What is collected late in a year is usually voted on in the next."""
    day = row.collected_on
    if not row.chosen or row.voted_on or not day or day.month < _LATE_MONTH:
        return ""
    if day.year == today.year:
        return ""
    return f"没有填票决日期，这个项目计入{day.year}年。次年票决的，请填写票决日期。"


def _is_changed_after_vote(row: LivelihoodProject) -> bool:
    days = (row.dropped_on, row.replaced_on, row.carried_on)
    return all(day >= (row.voted_on or day) for day in days if day)


_change_column = partial(
    Column, hidden_in_list=True, import_hints=ColumnImportHints(needs_heading=True)
)
COMPLETION = Completion(day="completed_on", state="progress", done=COMPLETE, open=None)
REGISTER = Register(
    code="G21",
    slug="livelihood-projects",
    name="民生实事项目",
    page_name="民生实事",
    primary_fields=("name", "collected_on", "candidate", "budget", "village", "unit"),
    model=LivelihoodProject,
    day="collected_on",
    title="name",
    listable_by_title=True,
    # Projects are proposed at the end of one year, and chosen and carried out in the next.
    further_days=("listed_on", "voted_on", "completed_on", "appraised_on"),
    past_view=PastView(
        dated_facts=(
            ("listed_on", "candidate"),
            ("voted_on", "votes", "chosen", "progress", "completed_on", "appraised_on", "rating"),
            ("completed_on",),
            ("dropped_on", "drop_reason"),
            ("replaced_on", "replacement", "replace_reason"),
            ("carried_on", "carried_until", "carry_reason"),
            ("appraised_on", "rating"),
        ),
        dated=("progress",),
    ),
    completion=COMPLETION,
    rules=(
        Check(
            level=Level.REFUSE,
            code="chosen_without_candidacy",
            fields=("chosen", "candidate"),
            holds=lambda row: row.candidate or not row.chosen,
            message="{row.name}没有列为候选，不能票决确定",
        ),
        Check(
            level=Level.REFUSE,
            code="dropped_and_completed",
            fields=("dropped_on", "completed_on"),
            holds=lambda row: not (row.dropped_on and row.completed_on),
            message="{row.name}不能既终止又竣工，请核对两个日期",
        ),
        Check(
            level=Level.REFUSE,
            code="replacement_incomplete",
            fields=("replaced_on", "replacement"),
            holds=lambda row: bool(row.replaced_on) == bool(row.replacement),
            message="“替换日期”和“替换为”要一起填写",
        ),
        Check(
            level=Level.REFUSE,
            code="changed_before_vote",
            fields=("dropped_on", "replaced_on", "carried_on", "voted_on"),
            holds=_is_changed_after_vote,
            message="终止、替换、结转的日期不能早于票决日期",
        ),
        Check(
            level=Level.ASK,
            code="completed_while_unfinished",
            fields=("completed_on",),
            holds=lambda row: not row.completed_on or row.progress in {None, COMPLETE},
            message="写了“竣工时间”，“工程进度”却只有{row.progress}%；还没有竣工的，竣工时间请留空",
            advice=LEFT_EMPTY,
        ),
        Advice(code="vote_undated", fields=("voted_on",), warn=_warn_of_undated_vote),
    ),
    day_order=("listed_on", "voted_on", "completed_on"),
    columns=(
        Column(
            field="name",
            name_of="matter",
            heading="项目名称",
            aliases=("征集项目",),
            required=True,
            example="村道硬化",
        ),
        Column(field="collected_on", heading="征集时间", kind=Kind.DATE, aliases=("征集日期",)),
        Column(
            field="candidate",
            heading="列为候选",
            kind=Kind.YES_NO,
            aliases=("是否候选",),
            implied_by=("chosen", "votes"),
            import_hints=ColumnImportHints(empty_is_no=True),
        ),
        Column(
            field="listed_on",
            heading="列为候选日期",
            kind=Kind.DATE,
            help="不填的，按征集时间统计",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(
            field="voted_on",
            heading="票决日期",
            kind=Kind.DATE,
            help="项目计入票决的那一年；在会议页面票决的，闭会后自动填写",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(field="votes", heading="得票数", kind=Kind.NUMBER, aliases=("票数",), unit="票"),
        Column(
            field="chosen",
            heading="是否票决确定",
            kind=Kind.YES_NO,
            aliases=("票决结果",),
            import_hints=ColumnImportHints(empty_is_no=True),
        ),
        Column(field="budget", heading="计划投资", kind=Kind.MONEY, aliases=("投资",), unit="元"),
        Column(field="village", heading="实施地点", kind=Kind.VILLAGE, aliases=("所在村",)),
        Column(
            field="unit",
            heading="实施单位",
            kind=Kind.UNIT,
            aliases=("责任单位",),
            import_hints=ColumnImportHints(stored_as_text=True),
        ),
        Column(
            field="progress",
            heading="工程进度",
            kind=Kind.NUMBER,
            aliases=("进度",),
            unit="%",
            import_hints=ColumnImportHints(
                inference=ChoiceEvidence(
                    final_values=(COMPLETE,), end_date_field="completed_on", requires_end_date=True
                )
            ),
        ),
        Column(field="completed_on", heading="竣工时间", kind=Kind.DATE, aliases=("完成时间",)),
        Column(
            field="supervisors",
            heading="跟踪监督代表",
            kind=Kind.PERSONS,
            hidden_in_list=True,
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(
            field="appraised_on",
            heading="年终测评日期",
            kind=Kind.DATE,
            hidden_in_list=True,
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(
            field="rating",
            heading="年终测评结果",
            kind=Kind.CHOICE,
            choices=ProjectRating,
            import_hints=ColumnImportHints(needs_heading=True, ignore_if_unreadable=True),
        ),
        Column(
            field="origin",
            heading="征集出处",
            hidden_in_list=True,
            help="从群众意见接着登记的，自动填写",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        _change_column(field="dropped_on", heading="终止日期", kind=Kind.DATE),
        _change_column(field="drop_reason", heading="终止原因"),
        _change_column(field="replaced_on", heading="替换日期", kind=Kind.DATE),
        _change_column(field="replacement", heading="替换为"),
        _change_column(field="replace_reason", heading="替换原因"),
        _change_column(field="carried_on", heading="结转日期", kind=Kind.DATE),
        _change_column(
            field="carried_until", heading="结转后期限", kind=Kind.DATE, timing=Timing.FUTURE
        ),
        _change_column(field="carry_reason", heading="结转原因"),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("民生实事票决", "民生实事台账", "民生项目"),
        identity=("name", "village", "collected_on"),
        use_workbook_year=True,
        deciding_facts=("chosen", "collected_on", "voted_on", "completed_on"),
        defaults=(
            ImportDefault(
                "chosen",
                _chosen_from_stage,
                "是否票决确定，按写明的进展登记",
                evidence=(OTHER_COLUMNS,),
            ),
            ImportDefault(
                "candidate",
                _candidate_from_stage,
                "是否候选，按写明的进展登记",
                evidence=(OTHER_COLUMNS,),
            ),
            ImportDefault(
                "candidate", _was_chosen, "票决确定的项目，按列为候选登记", basis=Basis.CELL
            ),
            ImportDefault("candidate", _voted_on, "写了得票数的，按列为候选登记", basis=Basis.CELL),
            ImportDefault(
                "candidate", _was_put_to_vote, "写了票决日期的，按列为候选登记", basis=Basis.CELL
            ),
            ImportDefault(
                "candidate",
                _unmarked_but_voted_on,
                "没有写是否候选、却写了票决日期的，按列为候选登记",
                replaces=False,
            ),
            ImportDefault(
                "chosen",
                _chosen_by_title,
                "表名写着票决，各项按票决确定登记",
                basis=Basis.TITLE,
            ),
            ImportDefault(
                "chosen",
                _infer_from_progress,
                "表里没有写明经过人代会票决，各项按票决确定登记",
                evidence=("votes",),
            ),
        ),
    ),
)
