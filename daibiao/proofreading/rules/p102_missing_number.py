"""P102 数字缺失：量词、百分号前面的数字不见了。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.patterns import every, places
from daibiao.proofreading.debris.bare_measures import bare_measures
from daibiao.proofreading.debris.led_to import led_to
from daibiao.proofreading.debris.like_its_neighbour import unlike_their_neighbours
from daibiao.proofreading.debris.uncounted import uncounted
from daibiao.proofreading.debris.unnumbered import unnumbered
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import column

_HAN = "\u4e00-\u9fff"
_END = r"(?=[，。；、,;）)]|\s*(?:\n|$))"
_HARD = "人次|件|条|起|户|份|元|万元|亿元|公里|亩|篇|次|名|场次|项"
# 培训次、人次 side by side name the columns of a table
_NO_HEADER = r"(?![，、](?:人次|场次|人数))"
_NUMERAL = "一二两三四五六七八九十百千万亿零〇几数多余来半双整每各该本此另某第首末"
_NOUNS = "|".join(column("counted"))
_VERBS = "|".join(column("counting_verbs"))
_LIMIT = (
    "不少于|不低于|不超过|不多于|至少|最多|超过|少于|多于|达到?|每少|每多|高达|多达"
    "|共|共计|合计|总计|累计"
)
_HEADS = (
    "选民|代表|党员|群众|干部|委员|职工|居民|村民|农民|学生|老党员|投票|参训|参会"
    "|列席|请假|缺席|培训|活动"
)
# 总人口人, 耕地面积亩: what a town tells of itself
_MEASURED = "补贴|补助|经费|资金|人口|户籍|面积|耕地|林地|收入|产值|总投资|投资额|里程|全长"
_OF_LAND = "万?人|万?户|万?亩|(?:平方)?公里|平方米|[万亿]?元|米"

_usual = by_line(
    every(
        rf"[{_HAN}]{{0,3}}[.．][ ]?(?:[%％‰]|个?百分点|万元|亿元|元|万[人次吨亩斤户]|亩|公里|平方)"
        rf"|(?:率|占|达|为|到|长|降|高|于|过|的|约|近)[%％‰]"
        rf"|(?:{_LIMIT})(?:{_HARD}|个|人|分|天|期|场|家){_END}|每(?:少|多)(?:{_HARD}|个|人"
        rf"|分)(?=[扣加减])|(?:不少于|不低于|不超过|至少|不多于)(?:{_HARD})(?=[{_HAN}])"
        rf"|(?<=[{_HAN}])(?<![{_NUMERAL}])(?<![\d{_NUMERAL}][人户件场批台])(?:次|件|户|条|名|元|篇|人次)以上(?=[，。；、的者]"
        rf"|\s*\n|$)"
        rf"|(?:缺席|参加|接待|走访|参与|培训|服务|达)人次(?=[，。；扣加奖]|\s*\n|$)"
        r"|(?:代表|群众|选民|党员)人次(?=参加|参与|参训)|代表名(?=[、，。；]|参加|出席|赴|深入|开展)"
        rf"|[奖扣罚]元(?=[，。；]|$)|[奖扣加]分(?=。|$)(?<=共分)|共分。|(?<=分)为分(?=[，。；])"
        rf"|(?<![{_NUMERAL}{_HAN}])[前后]名(?=[，。；评约为])|每元(?=加|奖)"
        r"|[自于至到]年月日|年月日(?=[起至止前施])|(?<=[自于至到])月日|月日(?=[起至止前])"
        rf"|(?:共有|现有|参加|(?<!落)实到|应到|实有)(?:{_HEADS})?人(?=[，。；])|(?:有"
        rf"|共)(?:{_HEADS})(?<!代表)人(?=[，。；])"
        rf"|(?:{_NOUNS})(?:件|条|起|户|份|元|万元|次|人次|名|项|个)(?=[，。；]){_NO_HEADER}"
        rf"|(?:{_VERBS})(?:{_HARD}){_END}"
        rf"|(?<=[，、；])(?:{_HARD}){_END}|(?:{_VERBS})余(?:{_HARD}){_END}|(?<=[\u4e00-\u9fff])(?<![{_NUMERAL}剩其结盈富节业])余(?:公[斤里顷]|万元|人次|平方米|[吨亩]){_END}|(?:之家|联络站|联络点|工作室|小组)(?:个|家|处){_END}"
        rf"|(?:{_MEASURED})(?:约|近|共|达|为)?(?:{_OF_LAND}){_END}"
        rf"|(?:^|(?<=[\n。；]))[ \u3000]*年(?:以来|度)?[，,]"
        r"|(?:^|(?<=[\n。；]))[ \u3000]*月日(?=[，,])"
        r"|(?:不少于|不低于|不超过)[字篇页](?=[，。；])|(?:下降|降低|提高|上升|年轻)了?岁(?=[，。；])"
        r"|(?:应到|实到|请假|缺席|列席)(?:代表|人员|人数)?：[名人](?=[，。；\s]|$)"
        r"|(?<=[A-D]类)件(?=，占)|(?<=分配)名(?=[，。；])"
        r"|(?<=慰问金|补助金|奖励金|救助金|误工费|活动费)元(?=[，。；])"
        r"|(?<=[自从在到至于])年(?=以来|[，,。])"
    )
)


_COLUMNS = when_used(r"(?:[^\d，。｜|\t]{1,12}[｜|\t \u3000]){2,12}[^\d，。｜|\t]{1,12}")
# 对不满意件, 便民服务处, 工具箱
_CALLED_SO = when_used(
    r"(?:(?:^|[，。；])(?:对|区分)[^，。；\d]{0,8}(?:不满意|[主协督]办|度办理)件|(?:服务|停车|办事|接待|登记|报到|售票)处|工具箱|[揽收寄取]件|(?:增加|减少)[^，。；\d]{2,6}场次|[挖捞收渔]期|的(?:满意|扣分|加分)项"
    r"|(?:领办|督办|承办|确定|列为)重点件|照搬照套|答复件|(?:显眼|醒目|空白|显著)处|若干[名个件条次项]|[传送直下转]达到?[户人]|[进销]项|会场|年的[场人]次|突破[万亿]元|和人次|已于次|\d人天|\d票次)$"
)
# nothing is counted of what there is none of, or what something is done with
_A_KIND_OF_PAPER = when_used(
    r"(?:(?:没有|无|[，。；]?[将对把])[^，。；\d]{0,8}(?:满意|办)件|包件|点一次名|对[A-D]类件|[作成]为[^，。；\d]{1,4}户)$"
)
_A_CLAUSE = 16
_others = by_line(places(uncounted))
_unlike = by_line(places(unlike_their_neighbours))
_led_to = by_line(places(led_to))
_alone = by_line(places(bare_measures))
_unnumbered = by_line(places(unnumbered))


def check(page: Page) -> Iterator[Hit]:
    """What both have seen is told once."""
    found = [*_usual(page)]
    for hit in (*_others(page), *_led_to(page), *_unnumbered(page), *_unlike(page), *_alone(page)):
        if not any(hit.start < other.end and other.start < hit.end for other in found):
            found.append(hit)
    yield from (hit for hit in found if not _counts_nothing(page.text, hit))


def _counts_nothing(text: str, hit: Hit) -> bool:
    """The head of a column, or what a thing is called."""
    line = text[text.rfind("\n", 0, hit.start) + 1 : hit.end]
    if _A_KIND_OF_PAPER.search(line[-_A_CLAUSE:]):
        return True
    if line.endswith(("满意件", "办件")) and text[hit.end : hit.end + 1].isalpha():
        return True  # 不满意件已退回重办
    return bool(_COLUMNS.fullmatch(line) or _CALLED_SO.search(line[-_A_CLAUSE:]))


RULE = Rule(
    code="P102",
    kind="missing_number",
    name="数字缺失",
    level=Level.ERROR,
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
