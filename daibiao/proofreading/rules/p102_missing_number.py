"""P102 数字缺失：量词、百分号前面的数字不见了。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.patterns import every, places
from daibiao.proofreading.debris.lost_numbers import NUMERALS, lost_numbers
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_HAN = "\u4e00-\u9fff"
# What is left where all digits were filtered out, or a number went with its measure word.
_LEFT = (
    rf"[{_HAN}]{{0,3}}[.．] ?(?:[%％‰]|个?百分点|[万亿]元|元|(?<!\d[.．])万[{_HAN}]|亩|公里|平方)",
    r"(?:[自于至到在从]|\d{4})年月日|(?<=[自于至到])月日|年?月日(?=[起至止前施])",
    r"(?:^|(?<=[\n。；]))[ \u3000]*(?:年?月日|年(?:以来|度)?|月份)(?=[，,])",
    r"(?:不得?(?:超过|少于|低于|高于|多于)|相当于|折合|为期|历时|高达|多达|截至|率(?:达到?|为)|百分之)(?=[，。；）])",
    r"(?:全体[^，。]{0,4}的|达到?了?|应有|须有|占|超过)以上|(?<!\d)自起(?=施行|执行|实施)|[定拟]于(?=召开|举行)",
    r"(?:完成|占)[^，。；\d]{0,6}(?:总[数量]|工程量|任务|计划|总投资)的(?=[，。；、])",
    # the measures of rules, of which the texts that teach have few
    r"(?:每(?:[次项件条篇户]|人次|半?天|[多缺][^，。；]{1,4})|少一?[次项件])[扣计记加]分(?=[，。；])|[低高]于分|缺席次(?=的|以上)",
    rf"(?<=[{_HAN}])(?<![{NUMERALS}])(?<!\d[人户件场])[次件户条名元篇]以上(?=[，。；、的者]|$)|每元(?=[加奖])|每[吨亩度斤人户天月]元(?=[，。；的])",
    r"(?:少于|多于|超过|不足)[人名户](?=的，)|(?:企业|商户|合作社|门店)家(?=[，。；])|达[株棵亩吨](?=[，。；])|(?<=[\u4e00-\u9fff])（分）(?=。)",
    r"(?:违法行为|案件|事故)起(?=[，。；])",
    r"共分(?=。)|(?<=[，。；])[前后]名(?=[，。；评约为])|(?:^|(?<=[，；]))[奖扣罚]元(?=[，。；])",
    r"(?:不[少低多]于|不超过|不足|至少)(?:[件条次名人户天字篇页]|学时)(?=[，。；]|$)|(?<=[人员长表])各[名人](?=[，。；])",
    r"(?:请于|的)日以?前(?=，?[报将把送交通公])|提前天(?![亮黑然])|任期[为是]?年(?=[，。；])|[上下]午时分|以票(?=赞成|同意|当选)",
    r"(?:应到|实到|请假|缺席|列席)(?:代表|人员|人数)?：[名人](?=[，。；\s]|$)|(?:其余|剩余)[件条处项](?=[，交转由已均])",
    r"(?:对|查看了|确定)(?:部(?=法律)|家(?=规模|企业)|件(?=作为|列为))|(?<=[^剩其结盈富节业\d十百千万])余(?:公[斤里]|[吨亩])",
)
_left = by_line(every("|".join(_LEFT)))
_weighed = by_line(places(lost_numbers))
# 培训次、人次 side by side name the columns of a table
_COLUMNS = when_used(
    r"(?:[^\d，。｜|\t\n]{1,12}[｜|\t \u3000]){2,12}[^\d，。｜|\t\n]{1,12}(?:\n|$)"
)


def check(page: Page) -> Iterator[Hit]:
    """What both have seen is told once."""
    left = [*_left(page)]
    weighed = (
        h for h in _weighed(page) if not any(h.start < o.end and o.start < h.end for o in left)
    )
    for hit in (*left, *weighed):
        if not _COLUMNS.match(page.text, page.text.rfind("\n", 0, hit.start) + 1):
            yield hit


RULE = Rule(
    code="P102",
    kind="missing_number",
    name="数字缺失",
    level=Level.WARNING,
    message="“{quote}”处少了数字",
    why="有的转载网站会滤去数字，只剩量词和百分号。",
    authority="公开报告中的实例：241 页中 6 页",
    check=check,
    bad=(
        "参选率.%，比上届提高.个百分点。",
        "全镇共有选民人，参加投票人。",
        "提交议案建议不少于件。",
        "每缺席人次扣分，每多件加分。",
        "全年开展小组活动次以上。",
        "前名评为先进小组，奖元。",
        "本细则自年月日起执行。",
        "组织代表人次参加活动。",
        "现有人大代表名，占总数的%。",
        "收到代表建议件，办结件，办结率%。",
        "走访选民户，提交条。",
        "全镇总人口人，耕地面积亩。",
        "年，县人大常委会组织视察3次。",
        "经费紧张，每人每年只有元。",
        "收到评议意见后日内提出整改方案。",
        "自月下旬起，代表分头走访，共登记老艺人名。",
        "镇里拿出万元奖励办得好的单位。",
    ),
    good=(
        "参选率97.3%，提高2.1个百分点。",
        "处理信访案件，修订议事条件、条例，逐户登记。",
        "组织代表参加会议，听取意见。",
        "县级以上人大代表、乡科级以上干部。",
        "召开座谈会一次，收到建议几十件。",
        "每名代表联系选民十户以上。",
        "提出议案、建议和意见的当事人，候选人，负责人。",
        "请填报年月日。",
        "代表建议办结率、满意率分别为98%、100%。",
        "落实率达100%。",
        "走访选民800户次以上，接待选民300人次以上。",
        "总人口2.3万人，按人口数分配，今年以来，前年，去年。",
        "年初，县人大常委会下发工作要点。",
        "建成万亩茶园，件件有着落，为联系户落实帮扶资金。",
    ),
)
