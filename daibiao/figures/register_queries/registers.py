"""The registers that a query can count, and their columns. None of these is personal data."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.register import Register
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.catalogue.suggestions import ACCEPTED
from daibiao.figures.conditions import ALWAYS, PeriodCondition, has, held
from daibiao.figures.figure import Figure
from daibiao.figures.needs import Probe, classified, no_row
from daibiao.figures.register_queries.columns import (
    SESSION,
    ChoiceColumn,
    DayColumn,
    NameColumn,
    QueryColumn,
    Selection,
    SessionColumn,
)
from daibiao.figures.register_queries.roster import level_column, roster_columns
from daibiao.figures.series import LINK_KINDS, YES_NO
from daibiao.figures.source import Source, register_source
from daibiao.records.catalogue.personal_texts import is_personal_column
from daibiao.records.congress.models import inquiries

_LINKED = frozenset({*LINK_KINDS, Kind.PERSON})
_NOT_SUMMED = frozenset({"", "%"})  # by unit: a serial number, a progress


@dataclass(frozen=True, eq=False)
class QueryRegister:
    """A register as a query counts it: `where` are the rows of its `source` in the period.

    `fixed` are the fields of its choices that do not change as a matter goes on. Each of its
    `states` has a heading and, by label, the figure that defines that state on the cut-off day.
    A register of what there is, such as homes, counts the rows of the figure `stock`. It may have
    `own_columns` in place of those of its form. A list inside its rows has a `part_name`.
    `aliases` are what people call its rows beside the `subject`.
    """

    source: Source
    subject: str
    unit: str
    fixed: tuple[str, ...] = ()
    states: Mapping[str, tuple[str, Mapping[str, str]]] = field(default_factory=dict)
    where: PeriodCondition = ALWAYS
    stock: Figure | None = None
    own_columns: tuple[QueryColumn, ...] = ()
    part_name: str = ""
    aliases: tuple[str, ...] = ()

    @property
    def nouns(self) -> tuple[str, ...]:
        return (self.subject, *self.aliases)

    @property
    def register(self) -> Register:
        if self.source.register is None:
            raise ValueError(self.source.name)
        return self.source.register

    @property
    def key(self) -> str:
        return self.source.name if self.part_name else self.register.slug.replace("-", "_")

    @property
    def name(self) -> str:
        return self.part_name or self.register.name

    @cached_property
    def columns(self) -> dict[str, QueryColumn]:
        """What can narrow it, by key, in the order that a code has."""
        return {column.key: column for column in self.own_columns or self._columns()}

    @cached_property
    def summed(self) -> dict[str, Column]:
        """The columns that 合计 can add up, by field."""
        numbers = (one for one in self._open_columns if one.kind in {Kind.NUMBER, Kind.MONEY})
        return {
            one.field: one
            for one in numbers
            if one.unit not in _NOT_SUMMED and one.field not in self.register.dated_columns
        }

    @cached_property
    def distinct(self) -> dict[str, Column]:
        """The columns whose different values 种数 can count, by field."""
        return {
            one.field: one
            for one in self._open_columns
            if one.kind in (LINK_KINDS if self.stock else _LINKED)
            or (one.kind is Kind.CHOICE and one.field in self.fixed and not self.stock)
        }

    @cached_property
    def _open_columns(self) -> list[Column]:
        """Those that are no personal data, and of which the row or its event stores one value."""
        stored = {one.name: one for one in self.register.model._meta.concrete_fields}

        def is_stored(column: Column) -> bool:
            own = stored.get(column.field.split("__")[0])
            # A unit that is only typed, as a project's is, could be any words.
            return own is not None and (own.is_relation or column.kind not in _LINKED)

        columns = () if self.part_name else self.register.columns
        return [
            one
            for one in columns
            if not (is_personal_column(self.register, one) or one.is_computed) and is_stored(one)
        ]

    def _columns(self) -> Iterator[QueryColumn]:
        source = self.source
        if self.register.slug == "suggestions":
            yield SessionColumn(SESSION, "提出会议", "session__held_on", source)
        if self.register.slug == "deputy-reports":
            yield level_column(source, "deputy")
        for column in self._open_columns:
            name, heading = column.field, column.heading
            if column.kind is Kind.DATE and not self.stock:
                yield DayColumn(name, heading, name, source)
            elif column.kind in LINK_KINDS:
                yield NameColumn(name, heading, f"{name}__name", source, aliases=column.aliases)
            elif name in self.fixed:
                options = self._options(column)
                yield ChoiceColumn(name, heading, name, source, options, aliases=column.aliases)
        for name, (heading, codes) in self.states.items():
            options = {
                code.rpartition(".")[2]: Selection(label, BY_CODE[code].where, BY_CODE[code].needs)
                for label, code in codes.items()
            }
            yield ChoiceColumn(name, heading, name, source, options, is_state=True)
        if self.register.slug == "suggestions":
            yield ChoiceColumn("fate", "立案情况", "fate", source, _FATES, is_state=True)

    def _options(self, column: Column) -> dict[str, Selection]:
        needs = classified(self.source, column.field)
        labels = column.choices.choices if column.choices else YES_NO.items()
        return {
            option_key(value): Selection(str(label), self._having(column.field, value), needs)
            for value, label in labels
        }

    def _having(self, name: str, value: object) -> PeriodCondition:
        is_dated = name in self.register.dated_columns
        return held(self.register.model, name, [value]) if is_dated else has(**{name: value})


def option_key(stored: object) -> str:
    """Return how a code writes a stored choice, or a yes or no."""
    return {True: "yes", False: "no"}[stored] if isinstance(stored, bool) else str(stored)


def _source_of(code: str) -> Source:
    return BY_CODE[code].source


def _of_stock(code: str, subject: str, **details: Any) -> QueryRegister:
    stock = BY_CODE[code]
    return QueryRegister(
        stock.source, subject, stock.unit, where=stock.where, stock=stock, **details
    )


def _ratings(prefix: str) -> dict[str, str]:
    endings = {"满意": "satisfied", "基本满意": "basically", "不满意": "dissatisfied"}
    return {label: f"{prefix}.{ending}" for label, ending in endings.items()}


_REJECTED, _WITHDRAWN = BY_CODE["suggestions.not_accepted"], BY_CODE["suggestions.withdrawn"]
_FATES = {
    "accepted": Selection("立案", ACCEPTED, _REJECTED.needs, aliases=("予以立案", "已立案")),
    "not_accepted": Selection("不予立案", _REJECTED.where, _REJECTED.needs, aliases=("未立案",)),
    "withdrawn": Selection("撤回", _WITHDRAWN.where, _WITHDRAWN.needs),
}
_SUGGESTION_STATES = {
    "handed_over": ("是否交办", {"是": "suggestions.assigned", "否": "suggestions.pending"}),
    "replied": ("是否答复", {"是": "suggestions.replied"}),
    "result_class": (
        "办理结果",
        {
            "A类（已解决）": "suggestions.class_a",
            "B类（正在解决）": "suggestions.class_b",
            "C类（列入计划）": "suggestions.class_c",
            "D类（说明解释）": "suggestions.class_d",
        },
    ),
    "satisfaction": ("代表评价", _ratings("suggestions")),
    "concluded": ("是否办结", {"是": "suggestions.concluded"}),
}
_OPINION_STATES = {
    "route": (
        "处理方式",
        {
            "交村组办理": "opinions.to_villages",
            "交镇级办理": "opinions.to_township",
            "上报县级": "opinions.to_county",
            "转为代表建议": "opinions.became_suggestion",
            "列入议题": "opinions.became_topic",
        },
    ),
    "result": (
        "办理结果",
        {
            "当场答复": "opinions.on_spot",
            "办结": "opinions.closed",
            "解释说明": "opinions.cannot_do",
            "正在办理": "opinions.open",
            "不属受理范围": "opinions.out_of_scope",
        },
    ),
    "satisfaction": ("满意度", _ratings("opinions")),
}
_DISPUTE_OUTCOMES = {
    "已化解": "disputes.settled_of_found",
    "正在调解": "disputes.open",
    "转介": "disputes.transferred",
    "调解不成": "disputes.failed",
    "撤回": "disputes.withdrawn",
}
_PROJECT_STATES = {
    "candidate": ("列为候选", {"是": "livelihood.candidates"}),
    "chosen": ("是否票决确定", {"是": "livelihood.chosen"}),
    "completed": ("是否完工", {"是": "livelihood.completed"}),
}
_FINDING_STATES = {"完成整改": "findings.closed", "正在整改": "findings.open"}
_ELECTED = _source_of("sessions.elected")
# The label of each post, and a pattern of the ways in which it is written.
POSTS = {
    "chair": ("人大主席", "(^|[^副])主席($|[^团])"),
    "vice_chair": ("人大副主席", "副主席"),
    "mayor": ("镇长（乡长）", "(^|[^副])[镇乡]长"),
    "vice_mayor": ("副镇长（副乡长）", "副[镇乡]长"),
}
_POSTS_KNOWN = BY_CODE["sessions.elected"].needs + no_row(
    "有{rows}名当选人没有写职务", Probe(_ELECTED, has(post=""))
)
_POST_OPTIONS = {
    key: Selection(label, has(post__regex=pattern), _POSTS_KNOWN)
    for key, (label, pattern) in POSTS.items()
}
_ELECTED_COLUMNS = (
    DayColumn(_ELECTED.day, "会议日期", _ELECTED.day, _ELECTED, links_to_register=1),
    ChoiceColumn("post", "职务", "post", _ELECTED, _POST_OPTIONS, is_state=True),
)
_QUERY_REGISTERS = (
    QueryRegister(_source_of("sessions.held"), "人代会", "次"),
    QueryRegister(
        _ELECTED, "当选人", "名", own_columns=_ELECTED_COLUMNS, part_name="人代会选举结果"
    ),
    QueryRegister(register_source(inquiries.REGISTER), "询问和约见", "件", fixed=("kind",)),
    QueryRegister(_source_of("presidium.meetings"), "主席团会议", "次"),
    QueryRegister(
        _source_of("suggestions.received"),
        "代表建议",
        "件",
        fixed=("in_session", "is_key", "topic"),
        states=_SUGGESTION_STATES,
        aliases=("建议", "人大代表建议"),
    ),
    QueryRegister(_source_of("bills.received"), "代表联名提出的事项", "件", fixed=("kind",)),
    QueryRegister(
        _source_of("opinions.received"),
        "群众意见",
        "条",
        fixed=("channel", "topic"),
        states=_OPINION_STATES,
        aliases=("意见",),
    ),
    QueryRegister(_source_of("reception.days"), "接待日", "次"),
    QueryRegister(
        _source_of("activities.held"), "代表活动", "次", fixed=("kind",), aliases=("活动",)
    ),
    QueryRegister(
        _source_of("training.sessions"), "学习培训", "场次", fixed=("category",), aliases=("培训",)
    ),
    QueryRegister(
        _source_of("inspections.tours"), "视察调研", "次", fixed=("kind", "has_report", "area")
    ),
    QueryRegister(_source_of("special_reports.heard"), "专项工作报告", "项", fixed=("area",)),
    QueryRegister(_source_of("appraisals.units"), "测评对象", "个"),
    QueryRegister(
        _source_of("deputy_reports.reports"), "代表述职", "人次", fixed=("form",), aliases=("述职",)
    ),
    QueryRegister(
        _source_of("livelihood.collected"),
        "民生实事项目",
        "项",
        states=_PROJECT_STATES,
        aliases=("民生实事",),
    ),
    QueryRegister(
        _source_of("disputes.found"),
        "排查的矛盾纠纷",
        "起",
        fixed=("kind", "source"),
        states={"outcome": ("调解结果", _DISPUTE_OUTCOMES)},
        where=BY_CODE["disputes.found"].where,
        aliases=("矛盾纠纷", "纠纷"),
    ),
    QueryRegister(_source_of("visits.household_visits"), "联系选民", "户次", fixed=("form",)),
    QueryRegister(
        _source_of("findings.listed"),
        "查摆问题",
        "条",
        states={"state": ("整改情况", _FINDING_STATES)},
    ),
    _of_stock("deputies.persons", "人大代表", own_columns=roster_columns(), aliases=("代表",)),
    _of_stock("homes.built", "代表之家", fixed=("level",)),
    _of_stock("households.linked", "联系户", fixed=("status",)),
)
QUERY_REGISTERS = {one.key: one for one in _QUERY_REGISTERS}
