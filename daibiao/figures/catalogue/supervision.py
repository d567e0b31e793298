"""Figures of inspections (G17 视察调研) and special work reports (G18 专项工作报告)."""

from functools import partial

from daibiao.figures.conditions import by_cut_off, has
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import (
    always_filled,
    classified,
    filled,
    head_counts,
    kept,
)
from daibiao.figures.source import event_source, register_source
from daibiao.figures.words import declare_words
from daibiao.records.supervision.models import inspections, special_reports
from daibiao.records.supervision.models.inspections import TOURS, InspectionKind

INSPECTIONS = event_source(inspections.REGISTER)
REPORTS = register_source(special_reports.REGISTER)
FED_BACK = "期内视察调研中，单位反馈日期不晚于截至日的"

inspection = partial(
    Figure,
    source=INSPECTIONS,
    unit="次",
    kind=Kind.FLOW,
)
report = partial(
    Figure,
    source=REPORTS,
    unit="项",
    kind=Kind.FLOW,
)

_USUAL_WORDS = "代表 镇代表 主席团 项目 重点项目 重点工作 完成 闭会 民生实事"
_WORDS_OF_SPECIAL_REPORTS = "主席团 政府 站所 单位 代表"

FIGURES = (
    inspection(
        code="inspections.tours",
        name="组织视察",
        where=has(kind__in=TOURS),
        needs=classified(INSPECTIONS, "kind"),
        counts="期内集中视察、专题视察、持证视察；取消、延期、作废、计划的不算",
        example="组织代表视察4次。",
        words=declare_words(
            "视察", also=_USUAL_WORDS, called="视察 组织视察 代表视察 组织代表视察"
        ),
    ),
    inspection(
        code="inspections.studies",
        name="专题调研",
        where=has(kind=InspectionKind.STUDY),
        needs=classified(INSPECTIONS, "kind"),
        counts="期内专题调研",
        example="开展专题调研2次。",
        words=declare_words("[次/项] 调研", also=_USUAL_WORDS, called="调研 专题调研 组织调研"),
    ),
    inspection(
        code="inspections.enforcement",
        name="执法检查",
        where=has(kind=InspectionKind.ENFORCE),
        needs=classified(INSPECTIONS, "kind"),
        counts="期内执法检查",
        example="开展执法检查1次。",
        words=declare_words("执法检查 + 法律法规", also=_USUAL_WORDS, called="执法检查"),
    ),
    inspection(
        code="inspections.attendances",
        name="参加视察调研代表",
        unit="人次",
        measure=total("deputies"),
        needs=head_counts(INSPECTIONS, "deputies"),
        counts="期内各种视察调研参加代表之和",
        example="参加视察调研代表120人次。",
        words=declare_words(
            "代表/镇代表 ~视察/调研/执法检查 + 检查 参加 视察 调研 执法检查",
            "[名] 代表/镇代表 某事 ~视察/调研/执法检查 + 参加 视察 调研 执法检查",
            "[名/人次] 某事 ~视察/调研/执法检查 + 视察 调研 执法检查 参加 实到",
            also=_USUAL_WORDS,
        ),
    ),
    inspection(
        code="inspections.opinions",
        name="视察调研提出意见",
        unit="条",
        measure=total("opinions"),
        needs=always_filled(INSPECTIONS, "opinions"),
        counts="期内各种视察调研提出意见条数之和",
        example="视察调研提出意见建议31条。",
        words=declare_words(
            (
                "意见/建议/问题 某事 ~视察/调研/执法检查 -完成 + 收集 "
                "反映 提出 制定 收到 视察 调研 执法检查 政府"
            ),
            "意见/建议 ~视察/调研/执法检查 -完成 + 提出 制定 视察 调研 执法检查 当场 问题 政府",
            "意见/建议 提出/制定 <视察/调研/执法检查 -完成 + 当场",
            "意见/建议 ~视察/调研/执法检查 <提出/制定 <视察/调研/执法检查 -完成",
            "意见/建议 反馈/交办/交镇级 <视察/调研/执法检查 -完成 + 政府 单位",
            also=_USUAL_WORDS,
        ),
    ),
    inspection(
        code="inspections.fed_back",
        name="收到办理反馈",
        where=by_cut_off("fed_back_on"),
        needs=filled(INSPECTIONS, "fed_back_on"),
        counts=FED_BACK,
        example="收到办理反馈6次。",
        words=declare_words(
            "反馈 ~视察/调研/执法检查 + 收到 单位 办理 书面 整改 政府 站所", also=_USUAL_WORDS
        ),
    ),
    report(
        code="special_reports.heard",
        name="听取和审议专项工作报告",
        needs=kept(REPORTS),
        counts="期内听取和审议的专项工作报告；取消、延期、作废、计划的不算",
        example="听取和审议专项工作报告3项。",
        words=declare_words(
            "[项/个/次/份] 专项工作报告 听取/研究 + 主席团会议 会议 召开",
            "[项/个/次] 专项工作报告 政府 主席团 -落实情况报告 + 作出",
            also=_WORDS_OF_SPECIAL_REPORTS,
            called="专项报告 专项工作报告 听取报告 听取专项工作报告 听取审议报告 "
            "听取审议专项工作报告",
        ),
    ),
    report(
        code="special_reports.opinions",
        name="提出审议意见",
        unit="条",
        measure=total("opinions"),
        needs=always_filled(REPORTS, "opinions"),
        counts="期内听取的专项工作报告的审议意见条数之和",
        example="提出审议意见14条。",
        words=declare_words(
            "意见 提出 <专项工作报告",
            "审议意见 + 提出 制定 交办 作出 交镇级 研究 会上 书面 办理",
            also=_WORDS_OF_SPECIAL_REPORTS,
        ),
    ),
    report(
        code="special_reports.followed_up",
        name="落实情况已报告",
        where=by_cut_off("followed_up_on"),
        needs=filled(REPORTS, "followed_up_on"),
        counts="期内听取的专项工作报告中，落实情况报告日期不晚于截至日的",
        example="落实情况已报告2项。",
        words=declare_words(
            "落实情况报告 听取/研究/收到",
            "落实情况报告 ~专项工作报告/审议意见",
            "落实情况报告 政府",
            "落实情况报告 <专项工作报告/审议意见 + 承办 书面 办理",
            also=_WORDS_OF_SPECIAL_REPORTS,
        ),
    ),
)
