"""Rule P101: a placeholder was not filled in: XX, ××, **, ＿＿, （ ）, 20xx年."""

import re
from bisect import bisect
from collections.abc import Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.text.proofreading.checks.by_line import by_line
from daibiao.text.proofreading.checks.patterns import span_check
from daibiao.text.proofreading.debris.placeholders import find_placeholders
from daibiao.text.proofreading.debris.template_marks import find_template_marks
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.words import column
from daibiao.text.prose.quantities.blanks import find_name_blanks

_X = "xX\u00d7\uff38\uff58\u2715\u2716\u2573"
_HAN = "\u4e00-\u9fff"
_NEIGHBOUR_CHARACTERS = rf"@\-—{_HAN}，。；：、“”‘’《》（）()！？—％%‰\s＼＋+…｜|"
_UNIT = (
    r"(?:人次|户次|场次|万|亿|余|多|名|人|位|件|条|起|户|个|家|处|项|次|份|元|票|所|张|批"
    r"|期|篇|部|块|台|辆|亩|公里|米|吨|斤|场|天|分|%|％|村|镇|乡|县|年|月|日|届)"
)
_CROSSES = rf"(?<![A-Za-z0-9{_X}])(?:[{_X}]+(?:[.．·,][{_X}]+)*)(?![A-Za-z0-9{_X}])"
# A lookahead for the first character of any placeholder, so ordinary text is skipped quickly.
_FIRST_CHARACTER = (
    rf"(?=[〔\d{_X}*＊&_＿+＋\-?？#○◯〇△▲◇◆☆★□■◻▢二一年日某待Nnu（(\[［【「《“‘{{$TF.…请点单以希好张此"
    r" \t\u3000\xa0])"
)
_PLACEHOLDER = lazy_re(
    _FIRST_CHARACTER
    + rf"(?:(?:1[89]|2[01]|20)\d?[{_X}*＊○〇_＿]{{1,2}}[ ]?(?=年|[-—]|$|\D)(?:年度?)?"
    rf"|[二一][〇○零九](?:[{_X}*＊○]{{1,2}}|[〇○零一二][{_X}*＊○])年?"
    rf"|(?:{_CROSSES})(?:\s?{_UNIT})?"
    rf"|\d+[*＊]+\d*(?={_UNIT})|(?<![*＊\d])[*＊]+(?:\.[*＊]+)?(?![*＊\d])(?:{_UNIT})?"
    rf"|&{{2,}}(?:{_UNIT})?|[_＿]+(?:\.[_＿]+)?(?:\s?{_UNIT})?|[+＋]{{2,}}(?:{_UNIT})?"
    rf"|(?<=[{_HAN}])-{{2,}}(?={_UNIT})|(?<![?？])[?？]{{1,20}}(?={_UNIT})|#{{1,}}(?=[个名件条次户人项起])"
    rf"|(?<![{_HAN}])[○◯]{{2,20}}|(?<=[{_HAN}，。“])[○◯]{{1,20}}(?:[.．][○◯]{{1,4}})?(?={_UNIT})"
    rf"|(?<![{ONE_TO_TEN}]{{1}})〇{{2,20}}(?:{_UNIT})"
    rf"|[△▲◇◆☆★□■]+(?={_UNIT}|[、，])|[△□■◇]{{2,}}"
    rf"|[（(\[［【「《“‘][ \t\u3000\xa0]*[）)\]］】」》”’](?:{_UNIT})?"
    rf"|(?<=[{_HAN}：:])[ \t\u3000\xa0]+(?:人次|名|人|位|件|条|起|户|个|家|处|项|次|份|票|张|场"
    rf"|期|篇|万元|元|%|％)(?=[，。；、,;）)]|\s*(?:\n|$))"
    r"|(?:20)?[ \t\u3000\xa0]+年[ \t\u3000\xa0]+月(?:[ \t\u3000\xa0]+日)?"
    r"|20?[ \t\u3000\xa0]*年[ \t\u3000\xa0]+月(?:[ \t\u3000\xa0]+日)?"
    r"|(?<=主任|主席|书记|[镇乡县市]长|部长|局长)[ \t\u3000\xa0]+(?=同志|到我|来我)"
    r"|(?<=\d)年[ \t\u3000\xa0]+月(?:[ \t\u3000\xa0]+日)?|(?<=月)(?:[ \t\u3000\xa0]{2,}|\u3000)日"
    rf"|(?<=[{_HAN}，；])[Nn](?=[个名件次条项户起场])|某某(?:[镇乡村县市区路]|街道|社区|小区|公司|学校|合作社)|某某某(?:同志)?"
    rf"|(?<![\u4e00-\u9fff])某某(?:同志)?|某某(?:同志|代表)|(?<=[由与和向给是席长记表])某某"
    rf"|某(?:[镇乡县])(?=人大|党委|政府|人民|第)"
    r"|[（(【\[][^）)】\]\n]{0,10}(?:待(?:填|定|补充?|核实?|统计|完善|更新|确认)|请(?:填写|输入|补充"
    r"|替换)|此处(?:填|插|写|补)|(?:填|插)入?(?:数字|姓名|镇名|具体))[^）)】\]\n]{0,10}[）)】\]]"
    r"|[（(【\[〔][ ]*(?:请(?!假|示|辞|求|客|各位|大家|全体|勿|代表们)|此处|在此|在这里"
    r"|可?根据实际|可?结合实际|可根据"
    r"|按实际|视情|写明|写上|填写|填入|插入)"
    r"[^）)】\]〕\n]{0,24}[）)】\]〕]"
    r"|[（(【][^（()）【】\n]{0,10}请(?:核实|核对|核准|补充|确认|填写|修改|替换)[^（()）【】\n]{0,8}[）)】]"
    r"|[【\[〔](?:单位|镇|乡|村|代表|姓名|名称|日期|时间|地点|数字"
    r"|数据|人数|金额|标题|届次|年份)[\u4e00-\u9fff]{0,4}[】\]〕]"
    r"|[（(【\[](?:[^（()）【】\n]{0,10}[一二三小]?号?(?:宋体|仿宋|黑体|楷体|加粗|居中|顶格)[^（()）【】\n]{0,6}"
    r"|(?:列出|列举|举例|简述|补充|概述|描述|字数|约\d+字)[^（()）【】\n]{0,12}|案例[一二三四\d]|某[地村镇乡县]|(?:以下)?可?(?:结合|根据)[^（()）【】\n]{0,8}(?:实际|情况)[^（()）【】\n]{0,6}|示例[一二三四\d]?"
    r"|(?:姓名|地点|时间|数字|职务|地理位置|单位名称|具体(?:数字|时间|地点|内容|事例)))[）)】\]]"
    r"|以(?:上|下)(?:内容)?(?:仅供参考|是为您|是根据您)[^。\n]{0,20}[。：]?|希望(?:这篇|以上|本文)[^。\n]{0,16}对[您你][^。\n]{0,8}"
    r"|好的，(?:以下|下面)[^。：\n]{0,16}[。：]"
    r"|[（(【][^（()）【】\n]{0,12}(?:要不要|是否保留|留不留|再改|待改|需改|改一下|改一改|再核|再查|需核|存疑|拿不准|不确定|不确切|吃不准"
    r"|领导(?:看|定|审|把关|再)|[问找][\u4e00-\u9fff]{1,4}要(?:数|材料)|这[段句里个](?!阶段)|此[段句](?!落)|数字不准|数据不准|删掉|删不删|先空着|回头补|记得改|别忘了?|后补|再补)[^（()）【】\n]{0,12}[）)】]"
    r"|待(?:补充?|定|填写?|核实?|统计|确认)(?=[个名件次条户人项起场%]|人次|万?元)"
    r"|#(?:REF!|VALUE!|DIV/0!|NAME[?]|NUM!|NULL!|N/A)|(?<![A-Za-z])(?:NaN|undefined|null)(?![A-Za-z])"
    r"|张三(?:、李四)?(?:、王五)?(?=等|同志|代表|[，。])"
    r"|[\[【]{2}[^\]】\n]{1,12}[\]】]{2}"
    r"|[（(](?:参考)?(?:范文|模板|样本|样稿|示例)[）)]"
    r"|此处(?:填写|填入|插入|粘贴|补充|列出|写明?)[\u4e00-\u9fff]{2,8}|请在此(?:处)?(?:输入|填写|插入|添加)[\u4e00-\u9fff]{0,4}|(?:点击|单击)(?:此处|这里)(?:输入|添加|编辑|插入)[\u4e00-\u9fff]{0,6}"
    r"|[（(](?:单位|镇名|乡镇|乡镇名|单位名称|姓名)[）)](?=\d{4}年|人大|主席团|同志)"
    r"|[（(](?:单位|职务|姓名)(?:[+＋、](?:单位|职务|姓名)){1,2}[）)](?=\n)|\*{3,}(?=@)"
    r"|[（(](?:村名|镇名|乡名|县名|(?:领导|代表|主席|书记|镇长|负责人)(?:姓名|名字)|(?:单位|会议|活动|项目|企业)名称?)[）)]"
    r"|[（(](?:数据|数字|材料|内容|名单|金额|情况|比例)待[^（()）\n]{1,10}[）)]"
    r"|\{\{[^}\n]*\}\}|\$\{[^}\n]*\}|\{[A-Za-z_\u4e00-\u9fff]{1,12}\}|(?<![A-Za-z])(?:TODO|TBD"
    r"|FIXME)(?![A-Za-z])"
    rf"|(?:\.{{3,}}|…+)(?=[个名件次条项户起场]|人次)"
    r")"
)
_MASKED = lazy_re("(?P<surname>[\u4e00-\u9fff])某{1,2}(?![种个些次年月日天人地处位项一村镇乡县])")
# 向某部门 is no name
_AMBIGUOUS_SURNAMES = frozenset("于向和时从任同应由为有是成方万")
_DISPUTE = lazy_re("纠纷|矛盾|争[执议吵]|冲突|赔偿|起诉|法院|派出所|欠款|醉酒|酒驾|盗窃|诈骗")
# 【代表构成】 over its paragraph
_HEADING = lazy_re("【(?:代表|单位|数据|[镇乡村])(?!姓名|名|人数|[0-9])[\u4e00-\u9fff]{2,4}】")
_MAX_SENTENCE_TAIL = 80
# 登记表上只写“某村民”
_ANONYMOUS_PERSON = lazy_re("某(?:村民|选民|群众|居民|女士|先生)")
# 路什么时候修？镇长一一作答
_QUESTION = lazy_re(
    "(?:什么|谁|吗|呢|多[\u4e00-\u9fff]|怎|哪|几|何|是否|到底|难道|有没有|没有$|(?P<verb>[\u4e00-\u9fff])不(?P=verb))[^。？?！\\n]{0,20}$"
)
_LOOKBEHIND_LENGTH = 24
# 赞成的画“○”，反对的画“×”
_BALLOT_INSTRUCTION = lazy_re(
    "(?:[画划打]|符号[为是]?)(?:一个|上)?“$|(?:的|内|栏|方)[画划打]$|(?:赞成|反对|弃权)（$"
)
# 满意（　）　不满意（　） is there to be ticked
_TICK_BOX = lazy_re(r"(?:满意|赞成|反对|弃权|同意|称职)[（(][ \u3000]*[）)]")
_BOX_AS_NUMBER = lazy_re(rf"第□|[{_HAN}]□{_UNIT}(?![{_HAN}]{{0,4}}□(?!{_UNIT}))")
_MULTIPLICAND = lazy_re(r"[\d元人个名天次件米套台斤%）)]\s*$")
_NEIGHBOUR = lazy_re(f"[{_NEIGHBOUR_CHARACTERS}]")
# A single sign that ends a quoted name or follows a plus: “数据要素×”, 1+X
_IN_A_NAME = lazy_re(rf"(?<=\w)[{_X}]”|(?<=[+＋])[{_X}]")
_NOT_A_BLANK = lazy_re(r"[xXｘＸ](?=光|射线|线|轴|染色体)")
# A lone sign may be part of a name or a formula, and a remark in brackets may be meant for readers.
_BLANK_SIGN = f"[{_X}*＊_＿□○◯△&]"
_CERTAIN = (
    rf"{_BLANK_SIGN}(?:[.．]?{_BLANK_SIGN}|\s?{_UNIT})"  # XX, ×.×, X人
    rf"|[（(\[［【]\s*[）)\]］】]{_UNIT}|年\s+月|月\s+日"  # a gap left for a number
    r"|待[填补核]|此处(?:填|插入)|TODO|TBD|FIXME"  # a note to fill it in
    r"|\{.+\}|#[A-Z/0]+[!?]|#N/A"  # a template variable or a spreadsheet error
)


_check_template_marks = by_line(span_check(find_template_marks))
_check_by_position = by_line(span_check(find_placeholders))


def check(page: Page) -> Iterator[Hit]:
    marks = [
        match.span()
        for match in _PLACEHOLDER.finditer(page.text)
        if not (_is_false_match(page.text, match) or _spans_cells(page.text, match))
    ]
    for match in _MASKED.finditer(page.text):
        if _is_surname(match["surname"]) and not _is_anonymised_party(page.text, match):
            yield Hit(*match.span(), {"quote": match[0]}, level=Level.WARNING)
    # Also report every blank that drafting a report would leave unfilled.
    slots = [slot for slot in page.document.slots if slot.is_placeholder]
    blanks = [(slot.start, slot.end) for slot in slots]
    blanks += [(blank.start, blank.end) for blank in find_name_blanks(page.text, slots)]
    starts = [start for start, _ in marks]
    others = [
        (start, end)
        for start, end in blanks
        if not _overlaps(start, end, marks[max(0, bisect(starts, start) - 1) : bisect(starts, end)])
        and not _is_checkbox(page.text, start)
        and not _ANONYMOUS_PERSON.match(page.text, start)
        and not _is_question_mark(page.text, start, end)
    ]
    taken = sorted((*marks, *others))
    for hit in (*_check_template_marks(page), *_check_by_position(page)):
        if not _overlaps(hit.start, hit.end, taken):
            others.append((hit.start, hit.end))
            taken.append((hit.start, hit.end))
    for start, end in (*marks, *others):
        is_a_box = _TICK_BOX.fullmatch(page.text, max(0, start - len("满意")), end)
        is_a_name = end == start + 1 and _IN_A_NAME.match(page.text, start)
        if not (
            is_a_box
            or is_a_name
            or _BALLOT_INSTRUCTION.search(page.text, max(0, start - _LOOKBEHIND_LENGTH), start)
        ):
            yield Hit(start, end, {"quote": page.text[start:end]})


def _is_anonymised_party(text: str, match: re.Match[str]) -> bool:
    """Return whether a name is masked on purpose: 李某与张某因宅基地发生纠纷."""
    begin = max(text.rfind(mark, 0, match.start()) for mark in "。\n") + 1
    sentence = re.split("[。\n]", text[begin : match.end() + _MAX_SENTENCE_TAIL])[0]
    return match[0].count("某") == 1 and bool(_DISPUTE.search(sentence))


def _is_surname(surname: str) -> bool:
    return surname in column("surnames") and surname not in _AMBIGUOUS_SURNAMES


def _is_checkbox(text: str, offset: int) -> bool:
    """Return True for the boxes in □满意 □不满意, but not in □□镇 or 实到□名."""
    if text[offset] != "□" or "□" in {text[offset - 1 : offset], text[offset + 1 : offset + 2]}:
        return False
    if _BOX_AS_NUMBER.match(text, max(0, offset - 1)):
        return False
    start, stop = text.rfind("\n", 0, offset) + 1, text.find("\n", offset)
    line = text[start : stop if stop >= 0 else len(text)]
    return len(re.findall("[□☑☒✓✔√]", line)) > 1


def _is_question_mark(text: str, start: int, end: int) -> bool:
    """Return whether the span ends a real question: 冷库够不够用？镇长当场答复."""
    is_asked = _QUESTION.search(text, max(0, start - _LOOKBEHIND_LENGTH), start)
    return text[start:end] in {"?", "？"} and bool(is_asked)


def _overlaps(start: int, end: int, spans: Sequence[tuple[int, int]]) -> bool:
    return any(other_start < end and start < other_end for other_start, other_end in spans)


def _spans_cells(text: str, match: re.Match[str]) -> bool:
    """Return whether its gap is only the border between two cells of a row: 场次⇥人次."""
    if not match[0].startswith("\t"):
        return False
    line = text[text.rfind("\n", 0, match.start()) + 1 :].partition("\n")[0]
    return "。" not in line and "，" not in line


def _is_false_match(text: str, match: re.Match[str]) -> bool:
    start, end = match.span()
    before, after = text[max(0, start - 12) : start], text[end : end + 1]
    mark = match[0]
    if mark[0] == "【" and before[-1:] in {"", "\n"} and _HEADING.match(text, start):
        return True
    if mark[0] in "×x*＊" and _MULTIPLICAND.search(before) and after.isdigit():
        return True
    if mark in {"N", "n"} and re.search(r"[+＋][Nn]", text):
        return True
    if _is_question_mark(text, start, end):
        return True
    if _NOT_A_BLANK.match(mark + after) or _is_checkbox(text, match.start()):
        return True
    is_bullet = mark in {"*", "＊"} and (not before or before[-1] == "\n")
    ends_well = _NEIGHBOUR.match(after or "，") or "\u4e00" <= mark[-1] <= "\u9fff"
    touches = ends_well and (not before or _NEIGHBOUR.match(before[-1]) or before[-1].isdecimal())
    return is_bullet or not touches


RULE = Rule(
    code="P101",
    kind="leftover_placeholder",
    name="占位符未填",
    level=Level.ERROR,
    proof=_CERTAIN,
    message="“{quote}”还没有填",
    why="模板中的空白未填就报出，影响公文的严肃性。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "XXX镇2023年人大工作汇报",
        "为XX个代表之家配齐桌椅。",
        "提出意见建议XX多条。",
        "落实率××.×%。",
        "——XXXX年1月6日在第×届人民代表大会第×次会议上",
        "**镇人大主席述职报告",
        "&&镇人大主席团",
        "实到代表___名，因事请假（ ）名。",
        "应到代表 名。",
        "20x年，承办建议274件。",
        "20xx年工作总结",
        "成立+++个选举单位。",
        "走访农户8*0户。",
        "培训（待补充）场次。",
        "【在这里写本镇的亮点】",
        "[单位名称]人大主席团",
        "党的x大以来，x镇下辖x个村，占x%。",
        "代表李某某主动让出两亩地。",
        "开展活动待补充次，办结建议#REF!件。",
    ),
    good=(
        "代表们问：路什么时候修？修多宽？谁来管？镇长一一作答。",
        "村民李某与张某因宅基地发生纠纷，代表上门调解。",
        "来访人要求保密，登记表上只写“某村民”。",
        "午餐24人×40元=960元。",
        "为老人免费拍X光片30人次。",
        "附件：名册.xlsx",
        "二〇二三年一月九日",
        "满意度：□满意 □基本满意 □不满意",
        "A类69件，B类33件。",
        "推行“1+3+N”模式，建立N个联络点。",
        "在某次会议上，某些代表提出意见。",
        "代表资格审查委员会（以下简称委员会）",
        "增挂5G基站1个，宽带提速到500M。",
    ),
)
