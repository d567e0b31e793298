"""Words that match a register but describe work outside it: 分组审议时提出意见20条."""

from __future__ import annotations

import re
from typing import NamedTuple

from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope_rules.position import NumberInPlace


class _Exclusion(NamedTuple):
    """`pattern` is searched in the sentence, with # in place of the number."""

    figures: tuple[str, ...]
    pattern: re.Pattern[str]
    objection: Evidence


_EXCLUSIONS = (
    _Exclusion(
        ("opinions.received",),
        re.compile(r"(?:审议|分组讨论|工作报告)[^；\d]{0,14}提[^，；\d]{0,8}#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是审议时提的意见，不是收集的群众意见"),
    ),
    _Exclusion(
        ("opinions.concluded", "opinions.closed"),
        re.compile(r"(?:代表建议|议案|建议办理|办理建议|督办建议)[^；群民\d]*问题[^，；\d]{0,2}#"),
        Evidence(Reason.WHICH_REGISTER, "没有说清是代表建议还是群众意见，请选定"),
    ),
    _Exclusion(
        ("suggestions.received",),
        re.compile(r"(?:单独|个人|独自)[^，；、\d]{0,8}#|(?:活动|座谈)[^；]*\d[^；]*提出建议#条"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的不是收到的全部代表建议"),
    ),
    _Exclusion(
        ("presidium.topics",),
        re.compile(
            r"重大事项#|#[个项]重大事项|^(?:(?!主席团).)*(?:人代会|代表大会)(?:(?!主席团).)*#"
        ),
        Evidence(Reason.DIFFERENT_MEASURE, "说的不是主席团会议的全部议题"),
    ),
    _Exclusion(
        ("presidium.meetings",),
        re.compile(r"(?<![含括及和、])(?<!会议)主席团扩大会议?#|#次主席团扩大会"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是扩大会议，台账里没有分开数"),
    ),
    _Exclusion(
        ("training.",),
        re.compile(
            r"主席团(?:成员|班子)?(?:开展|进行)?了?(?:集中|集体|专题)?学习#"
            r"|(?:合作社|企业|公司)[^；\d代镇乡]{0,8}培训(?:(?!全[镇乡年]).)*#"
        ),
        Evidence(Reason.DIFFERENT_MEASURE, "说的不是代表之家办的全部培训"),
    ),
    _Exclusion(
        ("activities.held",),
        re.compile(r"各(?:个?代表)?小组(?:[^，；共累总合\d]){0,12}#(?!.*(?:人次|累计|共))"),
        Evidence(Reason.AMBIGUOUS, "没有说清是每个小组的，还是合计的"),
    ),
    _Exclusion(
        ("activities.held",),
        re.compile(r"(?:配合|协助)[省市县区上][^，；、\d]*活动#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是配合上级的活动，不是全部代表活动"),
    ),
    _Exclusion(
        ("deputies.persons", "deputies.township"),
        re.compile(r"(?<!全部)(?:进站|驻站|入站|进家)的[^，；、\d]{0,5}#"),
        Evidence(Reason.DIFFERENT_MEASURE, "数的是进站的代表，没有说清是不是全部"),
    ),
    _Exclusion(
        ("suggestions.class_a", "suggestions.concluded", "opinions.concluded"),
        re.compile(r"(?:解决|办结)[或和及](?:者)?(?:取得进展|正在|列入|纳入)[^，；\d]{0,8}#"),
        Evidence(Reason.DIFFERENT_MEASURE, "把办完的和还在办的合在一起了"),
    ),
    _Exclusion(
        ("deputies.persons",),
        re.compile(r"县、?[镇乡]两级[^，；、\d]{0,6}#|#[名位]县、?[镇乡]两级"),
        Evidence(Reason.DIFFERENT_MEASURE, "写的是两级代表，台账里的总数是各级代表的"),
    ),
    _Exclusion(
        ("inspections.opinions",),
        re.compile(r"^(?!.*(?:视察|调研|检查))[^\d]*主席团[^，；\d]{0,8}提[^，；\d]{0,6}#"),
        Evidence(Reason.AMBIGUOUS, "没有说清是不是视察调研时提的"),
    ),
    _Exclusion(
        ("reception.visitors",),
        re.compile(r"座谈会\d+[场次]+，接待[^，；\d]{0,4}#"),
        Evidence(Reason.AMBIGUOUS, "没有说清是座谈会上的，还是全年接待的"),
    ),
    _Exclusion(
        ("sessions.resolutions",),
        re.compile(r"(?:方案|报告|计划)1[个项份]，作出[^，；\d]{0,4}#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是对这一项作的决定，不是全年的"),
    ),
    _Exclusion(
        ("appraisals.",),
        re.compile(r"^(?!.*(?:评议|站所|单位|部门)).*(?:报告|项目|实事)[^；]*#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的不是对站所的工作评议"),
    ),
    _Exclusion(
        ("homes.built",),
        re.compile(
            r"(?:投[资入]|筹资)[^；、]{0,12}元，?建[^，；\d]{0,10}#|建[^，；]{0,10}#个，(?:总?面积|占地)"
        ),
        Evidence(Reason.AMBIGUOUS, "没有说清是新建的，还是全部的"),
    ),
    _Exclusion(
        ("homes.built",),
        re.compile(r"#个(?:行政)?(?:村|社区|村居)(?:[（(][^）)]{1,3}[）)])?(?:都|均|全部|已|相继)"),
        Evidence(Reason.DIFFERENT_MEASURE, "数的是有代表之家的地方"),
    ),
    _Exclusion(
        ("households.lifted", "households.monitored"),
        re.compile(r"^(?=[^#]*(?:全[镇乡]|建档))(?:(?!代表|联系|结对).)*#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是全镇的农户，台账里只有代表联系的"),
    ),
    _Exclusion(
        ("plan.",),
        re.compile(r"(?:^|[，；])[镇乡]?(?:人民)?政府(?:(?!人大|主席团).)*#"),
        Evidence(Reason.DIFFERENT_MEASURE, "说的是政府的任务，不是人大的年度计划"),
    ),
    _Exclusion(
        ("activities.held", "activities.attendances"),
        re.compile(r"(?:(?:这|上述|以上)[两三几][类项种]|两[类项种])活动(?:(?!各类|全[镇乡]).)*#"),
        Evidence(Reason.PART_ONLY, "说的是前面那几项活动，不是全部代表活动"),
    ),
)


def reject_other_work(place: NumberInPlace) -> Binding | None:
    sentence = f"{place.lead}#{place.binding.slot.unit}{place.rest}"
    rules = (rule for rule in _EXCLUSIONS if place.base.startswith(rule.figures))
    return next(
        (place.reject(rule.objection) for rule in rules if rule.pattern.search(sentence)), None
    )
