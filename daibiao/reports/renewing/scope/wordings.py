"""Cases that one pattern of the sentence decides."""

from __future__ import annotations

from collections.abc import Callable

from daibiao.lib.lazy_regex import lazy_re
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope.position import NumberInPlace
from daibiao.reports.renewing.scope.qualifiers import in_its_clause


def worded(
    figures: str, pattern: str, reason: Reason, message: str
) -> Callable[[NumberInPlace], Binding | None]:
    """Return a judge that rejects a number if its whole figure code matches `figures` and its
    sentence has `pattern`. In the sentence, # stands for the number, before its unit.
    """
    codes, words = lazy_re(figures), lazy_re(pattern)

    def judge(place: NumberInPlace) -> Binding | None:
        if not codes.fullmatch(place.figure):
            return None
        lead, rest = (part.replace("#", "") for part in (place.lead, place.rest))
        applies = words.search(f"{lead}#{place.binding.slot.unit}{rest}")
        return place.reject(Evidence(reason, message)) if applies else None

    return judge


SEVERAL_FUNDERS = worded(
    r"funds\.appropriated(?:@.*)?",
    "[镇乡]财政[^。]*?[省市县区](?:级|里|上|人大|财政|直)[^，。]{0,8}(?:补助|[下划]?拨|安排|支持|奖补)",
    Reason.AMBIGUOUS,
    "说了几处来源的钱，请写明是哪一处的",
)
INVITED_DEPUTIES = worded(
    r"deputies\..*",
    "(?:邀请|特邀|抽调|抽取|选派|派出|随机)[^，。；]*#|(?:组织|安排)了?(?:[^，。；全辖补]*[和及、])?#",
    Reason.DIFFERENT_MEASURE,
    "数的是请来的几位，不是全镇的代表",
)
DEPUTIES_WITH_A_REASON = worded(
    r"deputies\.(?:persons|township)",
    "#[^，。；]{0,7}代表(?:因|由于)",
    Reason.DIFFERENT_MEASURE,
    "数的是其中几位，不是全镇的代表",
)
STATIONED_DEPUTIES = worded(
    r"deputies\.(?:persons|township).*",
    r"(?<!全部)(?:进站|驻站|入站|进家)的[^，；、\d]{0,5}#",
    Reason.DIFFERENT_MEASURE,
    "数的是进站的代表，没有说清是不是全部",
)
TWO_LEVELS = worded(
    r"deputies\.persons.*",
    r"县、?[镇乡]两级[^，；、\d]{0,6}#|#[名位]县、?[镇乡]两级",
    Reason.DIFFERENT_MEASURE,
    "写的是两级代表，台账里的总数是各级代表的",
)
RAISED_BY_THE_PRESIDIUM = worded(
    r"inspections\.opinions.*",
    r"^(?!.*(?:视察|调研|检查))[^\d]*主席团[^，；\d]{0,8}提[^，；\d]{0,6}#",
    Reason.AMBIGUOUS,
    "没有说清是不是视察调研时提的",
)
REPORTS_BY_LEVEL = worded(
    r"deputy_reports\.deputies",
    r"#.{1,2}[，、；][市县区](?:级|人大)?代表(?:述职)?\d",
    Reason.DIFFERENT_MEASURE,
    "镇代表和县代表分开写了，台账里是合在一起数的",
)
SEVERAL_MATTERS = worded(
    ".*@topic=.*", r"、[^，。；、\d]*#", Reason.AMBIGUOUS, "说了几件事，没有说清是哪一件的"
)
THOSE_JUST_NAMED = worded(
    "[^@]*",
    "(?:^|[，。；])[可但]?[他她](?:(?!全[镇乡]|主席团|[镇乡]人大|政府)[^。；])*#",
    Reason.PART_ONLY,
    "说的是前面那几位，不是全镇的",
)
SOME_OF_THE_MEETINGS = worded(
    r"sessions\.held|presidium\.meetings",
    "[中里]，?[就还已仅只也]?有#",
    Reason.DIFFERENT_MEASURE,
    "数的是前面那些里的几个",
)
DISPUTES_AS_FOUND = worded(
    r"disputes\.settled.*",
    "^从(?:排查|摸排)(?:(?!化解|调[解处成]|解决|成功).)*#",
    Reason.AMBIGUOUS,
    "没有说清是排查出的，还是化解了的",
)
OTHER_TOPICS = worded(
    r"presidium\.topics.*",
    "重大事项#|#[个项]重大事项|^(?:(?!主席团).)*(?:人代会|代表大会)(?:(?!主席团).)*#",
    Reason.DIFFERENT_MEASURE,
    "说的不是主席团会议的全部议题",
)
OTHERS_COURSES = worded(
    r"training\..*",
    "主席团(?:成员|班子)?(?:开展|进行)?了?(?:集中|集体|专题)?学习#"
    r"|(?:合作社|企业|公司)[^；\d代镇乡]{0,8}培训(?:(?!全[镇乡年]).)*#",
    Reason.DIFFERENT_MEASURE,
    "说的不是代表之家办的全部培训",
)
DONE_OR_UNDER_WAY = worded(
    r"(?:suggestions\.(?:class_a|concluded)|opinions\.concluded).*",
    r"(?:解决|办结)[或和及]者?(?:取得进展|正在|列入|纳入)[^，；\d]{0,8}#",
    Reason.DIFFERENT_MEASURE,
    "把办完的和还在办的合在一起了",
)
ALL_HOUSEHOLDS = worded(
    r"households\.(?:lifted|monitored).*",
    "^(?=[^#]*(?:全[镇乡]|建档))(?:(?!代表|联系|结对).)*#",
    Reason.DIFFERENT_MEASURE,
    "说的是全镇的农户，台账里只有代表联系的",
)
GOVERNMENTS_TASKS = worded(
    r"plan\..*",
    "(?:^|[，；])[镇乡]?(?:人民)?政府(?:(?!人大|主席团).)*#",
    Reason.DIFFERENT_MEASURE,
    "说的是政府的任务，不是人大的年度计划",
)
ONE_OFFICE = worded(
    r"appraisals\.[^@]*",
    r"(?:对|给|评议了?|测评了?)(?![^，。；#]{0,8}(?:站所|单位|部门|个))"
    r"[^，。；、：\d#]{1,10}(?:所|站|院|校|小学|中学|办|中心|庭)(?![所站等、和及]).*#"
    r"|^[^，。；、：\d]{2,8}(?:[所站院办]|中心)[^。；\d]*得了?#",
    Reason.NARROWED_EARLIER,
    "前面说的是一个站所，台账里没有这个名称",
)
MEDIATED_OR_SETTLED = worded(
    r"disputes\.settled",
    r"#.[，、；]?(?:其中)?(?:调解|调处|化解)?成功[^率，。；]{0,4}\d",
    Reason.AMBIGUOUS,
    "没有说清是调解了多少，还是调成了多少",
)
RAISED_IN_DEBATE = worded(
    r"opinions\.received.*",
    r"(?:审议|分组讨论|工作报告)[^；\d]{0,14}提[^，；\d]{0,8}#",
    Reason.DIFFERENT_MEASURE,
    "说的是审议时提的意见，不是收集的群众意见",
)
PROPOSED_ALONE = worded(
    r"suggestions\.received.*",
    r"(?:单独|个人|独自)[^，；、\d]{0,8}#",
    Reason.DIFFERENT_MEASURE,
    "说的不是收到的全部代表建议",
)
THE_FOREMOST = worded(
    "[^@]*",
    r"最[多少]的一?[个位][^；\d]*#",
    Reason.QUALIFIED,
    "说的是最多或最少的那一个，不是全镇的",
)
ONE_EXAMPLE = worded(
    "[^@]*", "为例(?:(?!全[镇乡])[^；])*#", Reason.QUALIFIED, "说的是其中一个例子，不是全镇的"
)
THOSE_ACTIVITIES = worded(
    r"activities\.(?:held|attendances).*",
    "(?:(?:这|上述|以上)[两三几][类项种]|两[类项种])活动(?:(?!各类|全[镇乡]).)*#",
    Reason.PART_ONLY,
    "说的是前面那几项活动，不是全部代表活动",
)
SETTLED_BY_DEPUTIES = worded(
    r"disputes\.settled",
    r"代表们?[^，。；\d]{0,6}(?:化解|调解|调处|调成|劝开|劝和|说和|平息|谈成)[^，。；\d]*#",
    Reason.AMBIGUOUS,
    "没有说清是代表参与的，还是全镇的",
)
MATTERS_INSPECTED = worded(
    r"inspections\..*", "其中#", Reason.DIFFERENT_MEASURE, "数的是看过的事，不是去了几次"
)
OF_THE_POOR = worded(
    r"households\.linked",
    r"(?:脱贫|监测|低保|困难|贫困|五保)户[\dxX×]+[多余]?户，其中有?#",
    Reason.NARROWED_EARLIER,
    "前面说的是脱贫户等一部分农户",
)
REQUIRED = worded(
    ".*",
    "(?:按照?|根据|依照|对照|落实|执行)[^，；]*#[^，；]*的(?:[\u4e00-\u9fff]{2})?(?:要求|规定|目标|任务|标准)",
    Reason.REQUIREMENT,
    "说的是要求，不是做了多少",
)
EACH_GROUP = worded(
    r"activities\.held.*",
    r"各(?:个?代表)?小组[^，；共累总合\d]{0,12}#(?!.*(?:人次|累计|共))",
    Reason.AMBIGUOUS,
    "没有说清是每个小组的，还是合计的",
)
HOMES_WITH_A_COST = worded(
    r"homes\.built.*",
    r"(?:投[资入]|筹资)[^；、]{0,12}元，?建[^，；\d]{0,10}#|建[^，；]{0,10}#个，(?:总?面积|占地)",
    Reason.AMBIGUOUS,
    "没有说清是新建的，还是全部的",
)
OTHER_RATINGS = worded(
    r"appraisals\..*",
    "^(?!.*(?:评议|站所|单位|部门)).*(?:报告|项目|实事)[^；]*#",
    Reason.DIFFERENT_MEASURE,
    "说的不是对站所的工作评议",
)
DECISION_ON_ONE_MATTER = worded(
    r"sessions\.resolutions.*",
    r"(?:方案|报告|计划)1[个项份]，作出[^，；\d]{0,4}#",
    Reason.DIFFERENT_MEASURE,
    "说的是对这一项作的决定，不是全年的",
)
RECEIVED_AT_FORUMS = worded(
    r"reception\.visitors.*",
    r"座谈会[\dxX×]+[场次]+，接待[^，；\d]{0,4}#",
    Reason.AMBIGUOUS,
    "没有说清是座谈会上的，还是全年接待的",
)
PROBLEMS_OF_SUGGESTIONS = worded(
    r"opinions\.(?:concluded|closed).*",
    r"(?:代表建议|议案|建议办理|办理建议|督办建议)[^；群民\d]*问题[^，；\d]{0,2}#",
    Reason.WHICH_REGISTER,
    "没有说清是代表建议还是群众意见，请选定",
)
ENLARGED_MEETINGS = worded(
    r"presidium\.meetings.*",
    "(?<![含括及和、])(?<!会议)主席团扩大会议?#|#次主席团扩大会",
    Reason.DIFFERENT_MEASURE,
    "说的是扩大会议，台账里没有分开数",
)
PROPOSED_AT_ACTIVITIES = worded(
    r"suggestions\.received.*",
    r"(?:活动|座谈)[^；]*[\dxX×][^；]*提出建议#条",
    Reason.DIFFERENT_MEASURE,
    "说的不是收到的全部代表建议",
)
WHAT_IT_COSTS = worded(
    ".*",
    r"#[^，。；\d]{0,11}(?:约需|(?<!所)需要?花?|得花|要花|大约要)[^，。；\d]{0,4}[\dxX×]",
    Reason.DIFFERENT_MEASURE,
    "说的是要花多少，不是做了多少",
)
PLACES_WITH_A_HOME = worded(
    r"homes\.built.*",
    "#个(?:行政)?(?:村|社区|村居)(?:[（(][^）)]{1,3}[）)])?(?:都|均|全部|已|相继)",
    Reason.DIFFERENT_MEASURE,
    "数的是有代表之家的地方",
)
ONE_TIME = in_its_clause(
    "^(?:第?一次(?!性)|第二次|首次|一口气)|当天|头一[回次]|顺[带便]|最后$", "说的是其中一次"
)
FORMERLY = in_its_clause("^(?:[以之]前|过去(?!的?一年))|多年累计|长期累计|头一年", "说的不是本年")
A_FEW = in_its_clause(
    "^(?:[一几两三]人(?![民大均])|[几两三]个(?:村|小组|站)(?!民)|一些代表|班子成员|[多少]的)",
    "只是一部分人的",
)
USUALLY = in_its_clause(
    "天天|月月|按[月季]度?(?![看分统])|逐月|通常|一般(?![性公户])|往往|一年才|有时|常常|[多少]则",
    "说的是每一回的数",
)
ADDED_LATER = in_its_clause("^.{0,6}(?:再(?![次接创])|又)", "说的是后来增加的")
STILL_TO_DO = in_its_clause(
    "[尚还仍]需|(?<![认许不尽])(?:可以?(?![见喜观靠贵用还是])|[还就才]能)",
    "说的是可以做、还要做的",
)
ONE_PROJECT = in_its_clause("^[该这此][一个项]{0,2}(?:项目|工程)", "只是一个项目的")
