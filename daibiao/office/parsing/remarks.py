"""Parse a remark or cell comment into a standing, corrections and facts about its line."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from daibiao.lib import amounts, dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import (
    ANY_DAY,
    ANY_MONTH,
    ANY_YEAR_NUMBER,
    DATE_CHARACTERS,
    DAY_OR_MONTH_IN_CELL,
    MONTH,
)
from daibiao.lib.dates import PartialDate
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.departed_people import DIED
from daibiao.office.parsing.lines import LineStanding

_DAY = f"{DAY_OR_MONTH_IN_CELL}|(?:{ANY_YEAR_NUMBER}年)?{ANY_MONTH}{ANY_DAY}"
_ANY_DAY = f"({_DAY})"
_SHOULD_BE = r"(?:应为|应是|实为|实际为|实际是|更正为|改为|改正为|应系|系|是|即|为)"
_YEAR = re.compile(
    rf"(?:年份|年度|年)[^\d]{{0,8}}(?:笔误|有误|写错|错误|误写|填错)?[^\d]{{0,6}}{_SHOULD_BE}\s*(\d{{4}})年?(?!\s*\d)"
)
_DATE = lazy_re(
    rf"(?:笔误|有误|写错|误写|填错|错误|更正|日期|时间|实际|补[记登录填][:：])[^\d一二三四五六七八九十]{{0,10}}?{_ANY_DAY}"
)
_ON_A_DAY = lazy_re(rf"[于自从在格务](\d{{4}}年{MONTH}(?!\d)|{_DAY})")
_DATE_IS = lazy_re(rf"{_SHOULD_BE}\s*{_ANY_DAY}")
_DONE_ON = lazy_re(
    rf"(?:于|在)?\s*{_ANY_DAY}\s*(?:达成|签订|签署|化解|调结|办结|完成|召开|开展|举行|举办|补开|补办|进行|答复|实施)"
)
_HEAD_COUNT = re.compile(
    r"(?:实到|来了|实有|实际到会|实际参加|实际参训|到会|签到|实际|参加|人数应?为|人数是|核实为|核对为|核实|统计|实数|应为|实为)[^\d]{0,6}?([\d]+|[一二三四五六七八九十百]+)\s*(?:人次|人|名|位)"
)
_SIGN_IN_COUNT = re.compile(
    r"(?:签到|签字|签名|签名本|考勤|点名|名册|名单|登记)[^\d]{0,12}?([\d]+)\s*(?:个?(?:人次|人|名|位)|个)"
)
_SIGNED = re.compile(r"(\d+)\s*个?(?:人次|人|名|位)(?:签[到字名]|画押)")  # 接待簿有5人签字
_AMOUNT = re.compile(
    r"([^\s，。；,;]{0,8}?)(?:实为|应为|更正为|实际为|实际是|应是|就是|(?<=票)为|(?:记录|底稿|存根|计票单)(?:为|是|上?写的?是?)|实|系)\s*[￥¥]?([\d.,]+)\s*(万元|元|万|张|票|份|条|件|个|户|次|项|块|天|亩)?"
)
_OMITTED_BALLOTS = re.compile(r"(?:漏|少)(?:记|登|填|写|统计)了?(\d+)张(无效票|废票|弃权票)")
_COUNTED_AS = re.compile(
    r"(?:按|以|归入|计入|归为|列入|算作|记为)[“\"]?([^，。；,;“”\"]{2,10}?)[”\"]?(?:类)?(?:统计|计算|登记|归类|计|$)"
)
_VILLAGE = re.compile(r"(?:系|应为|实为|即|是|为|指)([^\s，。；,;系]{1,6}(?:村|社区))")
_SEE_SUGGESTION = re.compile(
    r"(?:见|转|已转|列为)[^，。；]{0,8}?建议[^\d]{0,6}(?:第)?([\d\-〔〕]+)\s*号?"
)
_MONTHS = re.compile(r"期限[^\d]{0,4}(\d{1,2})\s*个?月|(\d{1,2})个月(?:内)?(?:答复|办理)")
_EXTENDED_DEADLINE = lazy_re(rf"{_ANY_DAY}(?:以前|之前|前)(?:书面)?答复")
_SESSIONS = re.compile(r"共\s*(\d+|[一二两三四五六七八九十]+)\s*(?:场|次|期|天|讲|课)")
_BY_ELECTION = re.compile(r"([^，。；,;]*?)(?<![待拟未])补选(?:[（(]([^）)]*))?")
_PAIRING = (
    "(?:挂点|挂户|挂靠|包扶|包抓|联包|对口|"
    "联系|结对|帮扶|挂联|挂钩|挂包|包联|包保|包户|联户|联帮|帮联|帮包|帮带|对接|结亲|认亲)"
)
_ENDED = re.compile(
    rf"{DIED}|辞职|辞去|调离|调出|调走|终止|罢免|免去|迁出|外迁|离任|资格(?:已)?终止|不再(?:担任|{_PAIRING})|停止履职|[，,]划掉了?|已离开|已退出|[月日底初]退出|退出{_PAIRING}|注销|户?已销|销户|户销|撤职|不再(?:列为|是|作为)[^，。；]{{0,4}}(?:联系户|帮扶户|对象)|代表资格取消|搬迁外地|届满|(?:全[家户]|举家|整户|一家)[^，。；]{{0,3}}[迁搬][往去到至走外离]|(?:年初|已经?|现)[划剔移调]出"
    rf"|(?:解除|停止|终止|取消|结束|撤销|脱离){_PAIRING}|(?:调整|移交|改由)给?[^，。；]{{1,10}}{_PAIRING}"
    r"|不(?:是|当|做)[镇乡县市]?(?:人大)?代表了|不再(?:是|当|做)[镇乡县市]?(?:人大)?代表|不算[镇乡县市]?(?:人大)?代表|已经?不是[镇乡县市]?(?:人大)?代表|调[往任去][^，。；]{1,8}(?:任职|工作|上班)|代表(?:也|就)?辞[了掉]|辞[了掉][镇乡县市]?(?:人大)?代表|不(?:联系|结对|帮扶|包联)了"
)
# An end that is somebody else's (丈夫去世) or only intended (拟辞职; 申请辞职，未批) ends nothing.
_NO_END = re.compile(
    r"(?:丈夫|妻子?|爱人|配偶|老伴|[父母]亲|父母|其[父母夫子女]|儿子|女儿|公公|婆婆|家属|家人|老人)"
    rf"[^，,。；;]{{0,12}}?(?:{DIED}|调离|调走|迁出)"
    r"|(?:拟|打算|准备|想|[未没]有?)(?:辞[职去]|调[离出走]|迁出|罢免)"
    r"|(?:辞[职去]|罢免)[^。；;]{0,8}?(?:[未没]有?|待)[获被予]?(?:批|接受|同意|通过)"
)
_END_REASONS = {
    "辞": "resigned",
    "调": "moved",
    "迁": "moved",
    "世": "died",
    "病": "died",
    "亡": "died",
    "已故": "died",
    "罢免": "recalled",
    "届满": "term",
}
_VOID = re.compile(
    r"(?:凭证|票据|单据|发票|记账)[已被]?(?:冲销|冲回|退单|退回)"
    r"|(?:凭证|票据|单据|发票|收据|手续|附件)[^。；;]{0,6}(?:注销|撤销|冲销|冲回|冲账|红冲|销账)|^(?:同上|同前|与上[条件行])?[，,]?重复$|与上(?:面的?)?[一1]?[条件行]重复|^测试(?:数据|答卷|件)?$|作废(?!的?(?:选|表决)?票|的?(?:票|张|份)?数)|重复(?:件|工单|派单|登记|录入|填写|填报)|登记有误|误登|误录|录入错误|填写?错误作废|不予统计|(?:不予?|未予|不能|不得|不准)(?:报销|报账|核销|列支|入账)(?=$|[，,。；;）)])|不(?:另行?|再|重复)(?:单独)?(?:计[算入]?|统计|登记)(?=$|[，,。；;])|多[录登记](?=$|[，,。；;了一])|不[作算]数(?=$|[，,。；;])|[错重]登(?=$|[，,。；;了])|[误重]记(?=$|[，。；;了])|登多了|不(?:作|纳入|列入)统计|不计(?:数|[次件场]数?|场次)(?=$|[，,。；;])|不计入(?![合总小]计|总数)|[，,]不算(?=[。；;]|$)|[，,]不算(?:代表)?(?:建议|意见)(?=[，,。；]|$)|[抄写登记填录]重了|留[着作](?:对照|参考)|[此这][行条笔]?(?:无效|不算)|本(?:行|条)无效|无效(?!的?(?:票|选票|票数|数)|[为是]?\d)|(?:点|提交|填|按)了(?:两|二|2|几)[次遍回]|删除(?!）)|注销此|退单|已废$|[，,]不计(?=$|[。；;])|勿(?:统计|计[入算数]?)|[此本这该][条行笔件]废止"
    r"|(?:[此这本该]一?[行条笔件]|登记|录入|填写|填报)[^。；;]{0,10}(?:注销|撤销|勾销|[划勾抹涂][掉去]|删[掉去]|销掉)"
)
_NOT_DELETE = re.compile(r"请勿删除|不要删除|勿删")
# a number that two matters have by mistake makes neither void: 号码重登，内容不同，按两件计
_BOTH_COUNT = re.compile(
    r"(?:内容|事项|事情|标题)(?:并?不(?:相?同|一样|重复)|各异)|[按算][作为]?[两二2][件条项个]|各[算计按]|分别(?:统?计|登记)"
    r"|不是(?:同一[件条项]|重复)"
)
_RETURNED = re.compile(
    r"退回|[交缴送]回|退[缴款钱]|返还|退还|已退|收回|未领取|未发放|不予发放|停发"
)
_CANCELLED = re.compile(
    r"取消|未成行|未(?:能|予|曾)?(?:[如按]期)?(?:安排|开展|举办|召开|举行|进行|实施|走访|接待|组织)|停办|没有?开门|关了?门|没有?(?:开展|举办|召开|举行|接待|去成|开成|上成)|不再(?:开展|召开|举办)|流会|停止(?:开展|举办|进站|接待|活动|走访|值班)|未(?:值班|坐班|到岗)|没(?:有|得)?(?:(?:搞|办|弄|开|去|整|做)成?|[打比演看走上聚见赛讲练学]成)(?:$|[，,。；])|[停歇](?:[^，。；\d电水气产工]{0,2})[一1](?:次|回|期|场)|停(?:课|训|讲|诊|班|接|歇|值)(?=$|[，,。；;])|(?:没有?|未能?)(?:访|接|听|巡|训|评|述|走访|接待|上课|宣讲|座谈|见面)成|轮空|作罢|泡汤|扑空|(?:^|[，,；;])停了?(?=$|[，,。；;])|停开|不[办搞开]了(?=$|[，,。；])|没(?:有)?(?:开展|进行|组织)|没有?(?:安排|排班?|值班|坐班|到岗)(?:接待|活动|值班|代表|人员?)?(?=$|[，,。；;])|未[办开]成?(?=$|[，,。；])"
)
# The core of an event did not happen: 老师未到，未开班. This does not cancel a matter.
_NOT_DONE = re.compile(
    r"[未没](?:有|能|得|曾)?(?:如期|按期|能)?(?:[开办]班|[开上授讲听]课|开讲|开会|成行|出[发行]|[入进]户|[入进下到]村"
    r"|察看|查看|宣讲|服务|慰问|探望|接谈|座谈|集中)(?=$|[，,。；;])"
)
# In a plan 未开展 means "not yet"; these words mean "never".
_CALLED_OFF = re.compile(r"取消|停开|停办|停止|流会|不再|不[办搞开去克整]了|未成行")
# 还有4名代表未走访 is about some people, not the whole line.
_PARTIAL_EXCEPTION = re.compile(
    r"(?:还|尚|仍|另)有[^，。；]{0,4}?\d+[名人户件个位处][^，。；]{0,12}"
)
# 预计12月完工 is about the work on a project or a matter, which is itself on record.
_WORK_AHEAD = re.compile(
    r"预计[^，。；]{0,10}(?:[完开竣]工|完成|建成|办结|答复|解决|交付|验收|通车)"
)
_FIRST_PLANNED = lazy_re(rf"原(?:定|计划)[于在]?{_ANY_DAY}")
_RESCHEDULED = re.compile(
    r"改期|延期|延[后迟缓]|[押压挪移]后|后[推挪移]|改[天日](?!期)|另[定择选](?:时间|日期)|(?:时间|日期)另定|推迟|顺延|改至|改到|改在|改于|另行(?:通知|安排|召开)|择期|缓(?:开|办)|暂缓|后延|延至|调整[至到]|提前[至到]|推后|往后[推挪延]"
)
_HELD = re.compile(
    r"已(?:于.{0,12})?(?:接待|视察|评议|述职|调研|培训|开展|召开|举行|举办|补开|补办|完成|进行|组织|实施|落实|走访|补|如期|按期)|(?<![不未没再有无须必需待行将拟])补(?:开|办|课|训|做)|已[^未没不]{0,10}(?:开展|召开|举行|举办)|改[到至在于][^，,。；]{0,8}[日号](?:召开|开展|举行|举办|进行)(?=$|[，,。；（(])|(?<![未没能有])(?:正常|如期|按期)(?:开展|召开|举行)|实际[^未没不]{0,10}(?:开展|召开|举行)"
)
_PLANNED = re.compile(
    r"^计划$|^拟$|^(?:已)?排(?:了)?班$|拟[^，。；]{0,8}(?:召开|听取|开展|举行|举办|进行|安排|实施|述职)|^拟.{0,8}月|待(?:开始|启动|述职|开展|召开|听取|举行|举办|接待|实施|评议|测评|进行|安排)|"
    r"尚未(?:召开|开展|进行|举行|举办|听取|述职|到期)|^(?:已)?计划(?:中|$|于|在|\d)|预计|预安?排|未到(?:时间|期)|准备(?:召开|开展|举行|[开办搞去]|(?:明年|20\d\d年)?[元\d]{1,2}月)|即将"
)
_DRAFT = re.compile(
    r"草拟|草稿|未定稿?|草案|初稿|待定|征求意见稿|拟稿|待审|未审定|尚未审定|[还尚]?[没未]有?(?:通过|审定|批准)$|未批准|待批|暂定"
)
_NOT_ACCEPTED = re.compile(
    r"(?:不|未|没有?)(?:予以?|[作准能获被]|获准|批准|同意|通过|够|符合)?(?:立案|受理|立项)|没立(?=[，,。；]|$)|不作为?(?:代表)?建议|作?退回处理|退[回还件掉](?:不办|不予?(?:办理|交办|受理))|退[回给](?:代表)?本人|退回代表|不符合立案"
)
_WITHDRAWN = re.compile(
    r"(?<!不)撤回|不再?提了|撤销(?:建议|提交|提出)|撤案|收回建议|(?:自己|本人|代表|主动)(?:又|就)?(?:把[^，。；]{0,5}建议)?(?:[收撤]回?[去来]?了|(?:[收撤]回|已撤)(?=$|[：:，,。；（(]))"
    r"|(?:自己|本人|代表|领衔人|提出人|提案人|署名人|领衔者|主动)(?:书面|口头|[来去致]函|来[信电]|[写打递][^，。；]{1,4}?)?(?:申请|要求|提出|同意|自愿|自行|自己|主动)?(?:将[^，。；]{0,5})?(?:撤[销回案除件稿下掉走]|撤(?=了)|收回|取消)了?(?=$|[，,。；（(])"
)
_CARRIED_OVER = re.compile(
    r"(?:上年|去年|上年度|\d{4}年)(?:结转|遗留|延续|转入|跨年|续建|接转|项目)|结转(?:项目|案件)?|(?:今年|本年)续建|上年(?:未结|续办)"
    r"|(?:[上去]年|上一?年度)(?:[就已]?定[下了的]|票决|[没未][干做建完]|留下|开始)"
)
_TAKEN_DOWN = lazy_re(
    r"已经?(?:拆|撤下|撤换|撤除|取下|换下|摘)"
    # 2024.5.14取下: the date shows that it was done; 取下旧的 is about another board
    rf"|^于?\d[{DATE_CHARACTERS}]{{2,10}}[^，。；前拟将待要未没不计]{{0,4}}(?:[撤取换摘拆]下|[撤拆]除)了?(?=$|[，,。；;（(])"
)
_DISSOLVED = re.compile(r"撤(?![换回])|并入|解散|散了|停用|不再设")


@dataclass(frozen=True)
class ParsedRemark:
    """A parsed remark. `year`, `day`, `heads`, `amount` and `category` are its corrections."""

    text: str = ""
    standing: LineStanding | None = None
    held_after_all: bool = False
    year: int | None = None
    day: PartialDate | None = None
    heads: int | None = None
    amount: tuple[Any, str, str] | None = None
    category: str = ""
    facts: dict[str, Any] = field(default_factory=dict)

    @property
    def number(self) -> Any:
        """The number of 实为…; None where no number is corrected."""
        return self.amount[0] if self.amount else None

    @property
    def of_a_plan(self) -> LineStanding | None:
        """The standing for a planned item, which 还没有开展 and 预计12月 do not change."""
        undone = self.standing is LineStanding.CANCELLED and not _CALLED_OFF.search(self.text)
        return None if undone or self.standing is LineStanding.PLANNED else self.standing


EMPTY_REMARK = ParsedRemark()


@lru_cache(maxsize=16384)
def parse_remark(text: str) -> ParsedRemark:
    """Parse one remark or comment; a blank or very long one gives `EMPTY_REMARK`."""
    bare = remove_spaces(text)
    if not bare or len(bare) > 300:
        return EMPTY_REMARK
    moved = bool(_RESCHEDULED.search(bare))
    standing = _standing(bare, moved=moved)
    year = _YEAR.search(bare)
    facts = _facts(bare)
    if standing is None and not moved and not _HELD.search(bare) and _NOT_DONE.search(bare):
        facts["not_done"] = True
    return ParsedRemark(
        text=text.strip(),
        standing=standing,
        held_after_all=moved and standing is None,
        year=int(year[1]) if year else None,
        day=None if year else _day(bare),
        heads=_head_count(bare),
        amount=_amount(bare),
        category=match[1] if (match := _COUNTED_AS.search(bare)) else "",
        facts=facts,
    )


def _standing(bare: str, *, moved: bool) -> LineStanding | None:
    bare = _PARTIAL_EXCEPTION.sub("", bare)
    if _VOID.search(bare) and not (_NOT_DELETE.search(bare) or _BOTH_COUNT.search(bare)):
        return LineStanding.VOID
    held = bool(_HELD.search(bare))
    if moved:
        return None if held else LineStanding.POSTPONED
    if _CANCELLED.search(bare) and not held:
        return LineStanding.CANCELLED
    if _PLANNED.search(bare) and not held:
        return LineStanding.PLANNED
    if _DRAFT.search(bare):
        return LineStanding.DRAFT
    return None


def _day(bare: str) -> PartialDate | None:
    for pattern in (_DATE, _DONE_ON, _DATE_IS):
        if match := pattern.search(bare):
            days = dates.read_text(match[1]).days
            if days:
                return days[0]
    return _new_day(bare) if _RESCHEDULED.search(bare) else None


def _new_day(bare: str) -> PartialDate | None:
    """Return the day to which something was moved: 8月15日 in 原定8月10日，延期至15日."""
    planned, rest = _FIRST_PLANNED.search(bare), _FIRST_PLANNED.sub("", bare)
    if match := re.search(_ANY_DAY, rest):
        return next(iter(dates.read_text(match[1]).days), None)
    first = _first_day(planned[1]) if planned else None
    day = re.search(r"([12]?\d|3[01])[日号]", rest)
    return first._replace(day=int(day[1])) if first and day else None


def _head_count(bare: str) -> int | None:
    match = _SIGNED.search(bare) or _SIGN_IN_COUNT.search(bare) or _HEAD_COUNT.search(bare)
    value = amounts.read_text(match[1]).value if match else None
    return int(value) if value is not None else None


def _amount(bare: str) -> tuple[Any, str, str] | None:
    """Return (number, unit, label) of a correction, or None: 废票实为0张 → (0, 张, 废票)."""
    if left_out := _OMITTED_BALLOTS.search(bare):
        return int(left_out[1]), "张", left_out[2]
    match = _AMOUNT.search(bare)
    if not match or re.match(r"^\d{4}[年.]", bare[match.start(2) :]):
        return None
    amount = amounts.read_text(match[2].strip(".,") + (match[3] or ""))
    return None if amount.value is None else (amount.value, match[3] or "", match[1])


def _facts(bare: str) -> dict[str, Any]:
    facts: dict[str, Any] = {}
    for name, pattern, make in _FACTS:
        if match := pattern.search(bare):
            facts[name] = make(match)
    if _NOT_ACCEPTED.search(bare):
        facts["fate"] = "not_accepted"
    elif _WITHDRAWN.search(bare):
        facts["fate"] = "withdrawn"
    own = _NO_END.sub("", bare)
    if match := _ENDED.search(own):
        facts["ended"] = _end_date(own) or True
        facts["why"] = next(
            (why for keyword, why in _END_REASONS.items() if keyword in match[0]), ""
        )
    return facts


def _end_date(bare: str) -> PartialDate | None:
    """Return the day on which something ended: 户口迁出本镇，2023.12.21代表资格终止."""
    offset = 0
    for match in _ENDED.finditer(bare):
        before = re.split(r"[，,；;。]", bare[offset : match.start()])
        if day := next(filter(None, map(_first_day, reversed(before))), None):
            return day
        offset = match.end()
    # 本人提出辞职，7月24日七次会议接受: fall back on the only date mentioned
    days = [day for text in re.split(r"[，,；;。]", bare[offset:]) if (day := _first_day(text))]
    return days[0] if len(days) == 1 else None


def _first_day(text: str | None) -> PartialDate | None:
    days = dates.read_text(text).days if text else ()
    if not days and text and (named := _ON_A_DAY.search(text)):
        days = dates.read_text(named[1]).days
    return days[0] if days else None


def _election_day(match: re.Match[str]) -> PartialDate | None:
    """Return the day before 补选 in its clause, or in the bracket after it."""
    written = re.search(_ANY_DAY, match[1])
    return _first_day(match[1]) or _first_day(written[0] if written else match[2])


# This cancels a visit; for an opinion it only describes an attempt.
_MET_NOBODY = re.compile(
    r"[未没](?:有|能|得|曾)?(?:[见遇碰找访寻][到着上见](?:人|本人|户主)?|遇)(?=$|[，,。；;])"
    r"|(?:敲门|上门|家[中里]|屋里)(?:时)?(?:无|没有?)人(?=$|[，,。；;])"
)
_FACTS: tuple[tuple[str, re.Pattern[str], Callable[[re.Match[str]], Any]], ...] = (
    ("village", _VILLAGE, lambda match: match[1]),
    ("see_suggestion", _SEE_SUGGESTION, lambda match: match[1]),
    ("months", _MONTHS, lambda match: int(match[1] or match[2])),
    ("sessions", _SESSIONS, lambda match: amounts.read_text(match[1]).value),
    ("longer", _EXTENDED_DEADLINE, lambda match: _first_day(match[1])),
    ("first_planned", _FIRST_PLANNED, lambda match: _first_day(match[1])),
    ("carried_over", _CARRIED_OVER, lambda _: True),
    ("work_ahead", _WORK_AHEAD, lambda _: True),
    ("returned", _RETURNED, lambda _: True),
    ("met_nobody", _MET_NOBODY, lambda _: True),
    ("by_election", _BY_ELECTION, _election_day),
    ("taken_down", _TAKEN_DOWN, lambda match: _first_day(match.string) or True),
    ("dissolved", _DISSOLVED, lambda match: _first_day(match.string) or True),
)
