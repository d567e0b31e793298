"""Turn the titles of records into phrases that fit a sentence.

A phrase is cut out of its title, never reworded. Where no clean one is left the result is empty,
and the sentence falls back to a wording that quotes the whole title.
"""

import re

from daibiao.lib.event_titles import is_event_name, is_plain_topic
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import in_chinese, to_number
from daibiao.records.activities.models.activities import ActivityKind, NamedKind
from daibiao.records.supervision.models.inspections import InspectionKind

MIN_PHRASE = 2
MAX_PHRASE = 26
MAX_STATEMENT = 70
MAX_TITLE = 60
_ACT = "(?:集中|专题|专项|实地)?(?:视察|调研|执法检查|检查|督查)"
_ACTOR = "(?:.{0,4}[镇乡]人大(?:主席团)?)?(?:组织)?(?:部分|全体)?[市县镇乡]*(?:人大)?(?:代表)?"
_NUMERAL = "[0-9一二三四五六七八九十]{1,3}"
# A title that was noted as a spoken clause cannot stand where a sentence needs a noun.
_AGENDA_VERB = "(?:研究|讨论|审议|审查|听取|通报|部署|通过|表决|批准|商量|审定|确定|酝酿|传达|学习)"
_SPOKEN = "咋|怎么|啥|一遍|一下|的事$|^(?:在(?!建)|[赴到去挨把给看查听说议]|定(?!点)|审(?!计))"
_DEED = lazy_re("(?:评议|走访|慰问|看望|视察|检查|督办|旁听|参观|观摩|向(?:原选区)?选民)++..")
_SERIAL = lazy_re(r"[（(]第?[一二三四五六七八九十\d]{1,3}[期次批场]?[）)]$")
_CLAUSES = lazy_re("[，,。；;：:！？\n]")
_ATTRIBUTED = lazy_re(
    "(?:代表们?|群众|村民|大家|主席|负责人).{0,6}(?:反映|建议|指出|认为|表示|提出|发现|要求)"
)
_LABEL = lazy_re(rf"[（(]?({_NUMERAL})(?:[是、）)]|[.．](?!\d))\s*")
_WHOLE_PURPOSE = lazy_re("目的|旨在|[此本这]次|以来|近期|当前|。")
# In 将意见反馈给镇政府, 将 marks the object and says nothing of time.
_AHEAD = lazy_re(
    "下一步|今后|(?<!即)将(?![近军]|[^，。；于在会把][^，。；把]{0,40}(?:反馈|转交|移交)[至给到])"
)
_TELLS_SOMETHING = lazy_re(
    "[0-9了，。；]|已|开展|组织|召开|举办|完成|完工|建成|办结|参加|配合|进行"
)
_KIND_NAMES = frozenset(
    {*ActivityKind.labels, *InspectionKind.labels, *NamedKind, "视察", "小组活动", "视察民生实事"}
)
_NOTHING = frozenset(
    {"无", "暂无", "没有", "否", "是", "同上", "其他", "待定", "略", "未发现", "无问题"}
)


def clean(text: str) -> str:
    """Return a text without leading and trailing punctuation; "" if it only says "none" (无)."""
    bare = text.strip().lstrip("。；;，,、").rstrip("。；;，,、./—-")
    return "" if bare in _NOTHING else bare


def short(text: str) -> str:
    """Return the text if it is one short clause, without a serial number such as （第二期）."""
    bare = _SERIAL.sub("", clean(text))
    return bare if MIN_PHRASE <= len(bare) <= MAX_PHRASE and not _CLAUSES.search(bare) else ""


def _trim(text: str, before: str, after: str, unless: str = "(?!)") -> str:
    bare = re.sub(f"^(?:{before})", "", _SERIAL.sub("", clean(text)))
    bare = re.sub(f"(?:{after})$", "", bare)
    return "" if re.search(unless, bare) else short(bare)


def inspection_topic(title: str) -> str:
    """Return what an inspection looked at, or "": 组织代表视察农村饮水工程 → 农村饮水工程."""
    topic = _trim(
        title,
        f"{_ACTOR}(?:开展|查看|察看|了解|{_ACT}|关于|围绕|对(?![口外])|就(?![业医学]))+",
        f"(?:情况)?(?:的|进行|开展)?(?:{_ACT})*(?:活动|报告)?",
        unless=f"{_ACT}|{_SPOKEN}",
    )
    return topic if is_plain_topic(topic) else ""


def report_topic(title: str) -> str:
    """Return the topic in a work report's title, or "": 关于安全生产工作情况的报告 → 安全生产."""
    return _trim(
        title.strip("《》") if title.endswith("报告》") else title,
        "(?:听取)?(?:[和并]?审议)?(?:.{0,12}关于)?",
        "(?:工作)?(?:情况)?的?(?:专项)?(?:工作)?(?:报告|汇报)?",
    )


def request(title: str) -> str:
    """Return what a suggestion's title asks for, or "": 关于清淤南沟灌渠的建议 → 清淤南沟灌渠."""
    bare = title[1:-1] if re.fullmatch("《[^《》]*》", title) else title
    return _trim(bare, "(?:关于)?(?:建议|请求|要求|希望)?", "的?(?:意见|建议|议案)+")


def cited_title(title: str) -> str:
    """Return a title in title brackets (《》); "" if it is too long or has a full stop."""
    bare = clean(title)
    if re.fullmatch("《[^《》]*》", bare):
        return bare
    return f"《{bare}》" if 0 < len(bare) <= MAX_TITLE and "。" not in bare else ""


def resolution_topic(title: str) -> str:
    """Return the topic in a resolution's title, or "": 关于批准财政决算的决议 → 财政决算."""
    return _trim(title.strip("《》"), "(?:.*关于)?(?:批准|通过|票决)?", "的?(?:决议|决定)")


def course(title: str) -> str:
    """Return the topic in a training's title, or "": 惠农补贴政策解读 → 惠农补贴政策."""
    return _trim(
        title,
        "在.{2,12}(?:学习?|教|讲解?)|(?:举办|开展|组织(?!法))?(?:(?:集中|专题|传达)?学习(?:贯彻)?(?!培训))?",
        "(?:专题|集中)?(?:学习|培训|讲座|辅导|解读|宣讲|党课)+[班会]?",
        unless="^[在到请]|^(?:人大)?代表$|(?:履职|能力|提升)$|^第.{1,2}[次期]$",
    )


def agenda_topic(title: str) -> str:
    """Return an agenda item without its verb, or "": 研究代表培训计划 → 代表培训计划."""
    return _trim(
        title,
        f"(?:专题)?(?:{_AGENDA_VERB}(?:[和并与及、]?{_AGENDA_VERB})*)?(?:关于)?",
        "(?:情况)?的?(?:汇报)?",
        unless=f"^人大工作$|列席|{_SPOKEN}",
    )


def activity(title: str) -> str:
    """Return the topic in an activity's title, or "": 开展义务植树活动（二） → 义务植树."""
    return _trim(
        title,
        "(?:组织(?:代表)?)?(?:开展|举办|召开)?",
        "活动|(?<=座谈)会",
        unless="开展|举[办行]|召开|人大(?!代表)|[镇乡道]人大|会议?$",  # a headline, or a meeting
    )


def deed(title: str) -> str:
    """Return a title if it is a verb with its object (评议镇卫生院工作), else "".

    The result can follow "organised deputies to" (组织代表).
    """
    bare = _trim(title, "(?:组织)?(?:人大)?(?:代表)?", "", unless="(?:活动|[会日])$")
    return bare if _DEED.match(bare) else ""


def session_name(title: str) -> str:
    """Return a session's title from the term's number on; "" if it names no term.

    青山镇第十八届人民代表大会第七次会议 → 第十八届人民代表大会第七次会议.
    """
    match = re.search(f"第?{_NUMERAL}届.*(?:会议|会)", title)
    return match[0] if match else ""


def session_ordinal(title: str) -> str:
    """Return the ordinal of the session that a title names, such as 第五次 (fifth), or ""."""
    match = re.search(f"第{_NUMERAL}次", title)
    return match[0] if match else ""


def session_numbers(title: str) -> tuple[int, int]:
    """Return the numbers of the term and the session in a title; 0 for one that is missing."""
    matches = (re.search(f"({_NUMERAL}){word}", title) for word in "届次")
    term, number = (int(to_number(match[1]) or 0) if match else 0 for match in matches)
    return term, number


def full_session_name(term: int, number: int) -> str:
    """Return a session's official name from its term and number; "" if either is 0.

    18 and 7 give 第十八届人民代表大会第七次会议.
    """
    return (
        f"第{in_chinese(term)}届人民代表大会第{in_chinese(number)}次会议" if term and number else ""
    )


def trainer(text: str) -> str:
    """Return who taught a training, without the verb, or "": 县人大派人来讲 → 县人大派人."""
    return _trim(text, "[由请]?", "来?(?:主讲|讲课?|授课)")


def sentences(text: str) -> str:
    """Join the lines of a text with 。, without a final full stop."""
    lines = (line.strip().rstrip("。；;，,.！!") for line in text.splitlines())
    return "。".join(filter(None, lines))


def whole_sentence(text: str) -> str:
    """Join a text's lines with 。 and drop the final one, also inside a closing quote."""
    return re.sub("。”$", "”", sentences(text))


def _items(text: str) -> list[str]:
    """Return a text's non-empty lines, without their numbers if they are numbered 1, 2, 3."""
    lines = [item for line in text.splitlines() if (item := sentences(line))]
    items = []
    for number, line in enumerate(lines, 1):
        label = _LABEL.match(line)
        if len(lines) == 1 or label is None or to_number(label[1]) != number:
            return lines  # 1、2组 are two groups of a village
        items.append(line[label.end() :])
    return items


def enumeration(text: str) -> str:
    """Join a text's lines as a numbered list (一是…；二是…); a single line gets no number."""
    items = _items(text)
    if len(items) == 1:
        return items[0]
    return "；".join(f"{in_chinese(number)}是{item}" for number, item in enumerate(items, 1))


def proposals(text: str) -> str:
    """Join a text's lines as a numbered list, dropping a leading "suggest" (建议)."""
    return enumeration(text).removeprefix("建议")


def clauses(text: str) -> str:
    """Join a text's lines with ； as the clauses of one sentence."""
    return "；".join(filter(None, map(sentences, text.splitlines())))


def self_opening(text: str) -> str:
    """Return a result text if it has its own lead-in, such as "at present" (目前); else ""."""
    return clauses(text) if text.startswith(("经", "目前", "现在", "现已", "截至")) else ""


def attributed(text: str) -> str:
    """Return the text if it says who spoke (代表们建议…), and so needs no lead-in; else ""."""
    return sentences(text) if _ATTRIBUTED.search(text) else ""


def first_statement(text: str) -> str:
    """Return the first sentence of the first line, if it is short enough for a speech."""
    first = clean(next(iter(_items(text)), "").partition("。")[0])
    return first if len(first) <= MAX_STATEMENT else ""


def first_problem(text: str) -> str:
    """Return the first sentence of a list of problems; "" if it is long or says who found it."""
    first = first_statement(text)
    return "" if _ATTRIBUTED.search(first) else first


def first_proposal(text: str) -> str:
    """Return the first of a list of proposals, without a leading "suggest" (建议), or ""."""
    return first_problem(text).removeprefix("建议")


def accomplished(text: str) -> str:
    """Return the text without sentences on future plans (下一步), which are stale by year end."""
    return "。".join(s for s in sentences(text).split("。") if not _AHEAD.search(s))


def names_only(text: str) -> str:
    """Return a text that only lists topics or names, and so is no sentence; else nothing."""
    return "" if _TELLS_SOMETHING.search(clean(text)) else clean(text)


def event_name(title: str) -> str:
    """Return an event's title without its leading verb: 举办履职培训班 → 履职培训班."""
    return re.sub("^(?:组织)?(?:举办|开展|召开)了?", "", clean(title))


def with_verb(task: str) -> str:
    """Return a task with a leading verb added if it has none: 果树管理培训 → 开展果树管理培训."""
    if re.match("(?:全体)?代表(?:[向到赴]|进[站家村]|参加)", task):  # 代表向选民述职
        return f"组织{task}"
    is_name = re.search("..(?:培训班?|讲座|活动|调研|视察|检查)$", task)
    has_verb = re.search(
        "开展|组织|举[办行]|召开|参加|进行|安排|[做办抓搞][好实]|^(?:视察|调研|检查|学习)", task
    )
    return f"开展{task}" if is_name and not has_verb else task


def whole_name(title: str) -> str:
    """Return an event's name if it can follow the verb "carry out" (开展) as it is; else ""."""
    name = event_name(title)
    return name if is_event_name(name) else ""


def quoted(title: str) -> str:
    """Return an event's name in double quotation marks, with inner quotes made single."""
    name = event_name(title)
    if re.fullmatch("“[^“”]*”", name):
        return name
    return f"“{name.replace('“', '‘').replace('”', '’')}”" if name else ""


def own_title(title: str) -> str:
    """Return the title in quotation marks; "" if it is only a category name such as 视察."""
    return "" if title in _KIND_NAMES else quoted(title)


def theme(title: str) -> str:
    """Return an event's title in quotes, as its theme; "" if it is a headline on who did it."""
    return "" if re.search("人大|代表|主席团|工委", title) else own_title(title)


def aim(text: str) -> str:
    """Return a purpose if it is a phrase that begins with "in order to" (为…); else ""."""
    words = sentences(text)
    return words if words.startswith("为") and not _WHOLE_PURPOSE.search(words) else ""


def goal(text: str) -> str:
    """Return a purpose if it is a bare phrase that can follow "the aim is" (目的是); else ""."""
    words = sentences(text)
    return "" if _WHOLE_PURPOSE.search(words) else words


def tells_event(text: str) -> bool:
    """Whether the text speaks of something that was done, and not of what is to come."""
    told = _TELLS_SOMETHING.findall(text)
    return any(word.isalpha() for word in told) and not _AHEAD.search(text)
