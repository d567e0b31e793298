"""Write out the stories that were confirmed by a digest only.

Until now a proposal was cut out of the record's text each time that it was read, and its note kept
a digest of the confirmed words. The program no longer cuts texts, so this migration does it one
last time, exactly as it was done, and stores the words whose digest matches.
"""

import re
from collections.abc import Iterable, Iterator
from hashlib import sha256
from typing import Any

from django.db import migrations

COLUMNS = {
    "situation": "situation",
    "problem": "problems",
    "action": "proposals",
    "result": "outcome",
}
SURNAMES = (
    "伍聂王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许韩邓冯曹彭曾肖萧田董潘袁蔡蒋余于杜叶程魏苏"
    "吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱侯江尹薛闫阎段雷龙黎史陶贺毛郝顾龚邵万"
    "覃武钱戴严莫孔向常汤康易乔赖文洪游施牛葛樊殷安温芦庄翟俞章鲁倪柳毕岳齐梅兰辛管祝左涂谷祁时舒耿"
    "牟卜路詹关苗凌费纪靳盛童欧甄项曲成游阳裴席卫查屈鲍位覃霍翁隋植甘景薄单包司柏宁柯阮桂闵解强柴华"
    "车冉房边辜吉饶刁瞿戚丘古米池滕晋苑邬臧畅宫来嵺苟全褚廉简娄盖符奚木穆党燕郎邸冀谈姬屠连郜晏栾郁商"
    "蒙计喻揭窦迟宇敖糜鄢冷卓花仇艾蓝都巩稽井练仲乐虞卞封竺冼麦庞鞠丛才麻祖保巴桑次洛扎达格旦多索仁"
    "颜尤佘裘缪邝蒲荆岑晁湛谌庹蔺禹佟仝逄逯靖匡芮焦巫胥莘雍濮扈郏浦茹戈庾暨寇阙勾訾阚巢蒯荀桓嵇骆佴"
    "邢狄茅邴隗宓郗钭羿汲蓟邰鄂郦郤璩殳夔厍仉缑亢郈谯仵雒昝撖郇郄茆菅綦琚蹇眭於钮戎杭冶檀逄亓仝矫"
)
SOMEBODY = "一位村民"
ROLE = "村民|居民|群众|果农|菜农|农户|选民|(?:种植|养殖|脱贫|低保|五保|困难|监测|联系)大?户"
AFTER_NAME = (
    "反映|表示|提出|建议|介绍|告诉|激动|高兴|感慨|笑着|说|等[人0-9]|家[的里中门]|老人|大[爷娘妈]"
)
NOT_A_NAME = (
    "高兴|高度|常常|常年|都|向|于|来|安全|安置|方便|方面|关心|关切|关注|时常|多|连|成员|文化|文明"
    "|纷纷|简要|严|万分|曾|许多|房屋|包括|路过|车辆|周边|周围|任何|解决|全|温暖|农|田间|计划|仍"
)
NAMED_RESIDENT = (
    f"(?:{ROLE})(?!{NOT_A_NAME})(?P<name>[{SURNAMES}]"
    f"[\u4e00-\u9fff]{{1,2}}?)(?<![的们了])(?={AFTER_NAME}|[、，。]|$)"
)
PRIVATE_MATTER = (
    "[我他她]家|家[里中]|本人|丈夫|妻子|儿[子媳]|女儿|孙[子女]|[父母]亲|老伴|离婚|赡养|分家"
    "|患[有病了上]|身患|因病|瘫痪|精神病|尿毒症|癌|申请.{0,6}(?:低保|救助|五保)|低保.{0,2}(?:停|取消)|举报|投诉"
)
CONTACT_DETAILS = r"[^，。；\n]*(?:[\d*＊][ -]?){7,}[^，。；\n]*[，；]?"
REPORTING = "(?:一位|几位)?(?:村民|群众|居民|果农|农户)?反映[，：说]?"
POLITE_CLAUSE = "您|感谢|谢谢|特此|^请|^望|^已?(?:办结|处理|解决|答复|办理)$"
WE_OR_NOW = "^(?:我(?:单位|[站所办院局校村镇乡]|中心|们)|现在|目前)"
DEMAND = "(?:^|(?<=[。，；\n]))(?:为此，?|现|特)?(?:建议|恳请|请求)"
CAUSE = "因[^，。]{2,30}?(?:产生|发生|引发|引起)(?:纠纷|争执|争吵|矛盾|异议|分歧)"
NAME = "[^、，, /；和与]+"
CUES = {
    "result": "^下一步|^今后|^目前|答复|承诺|将于|将在"
    "|已经?[^，到]{2,}|全部(?:修|完|解|更|清)|恢复正常",
    "action": "(?<!意见)(?<!条)建议(?![0-9办])|提议|要求(?!$)|强调"
    "|当[场即]|随即|协调|联系(?![群户选])",
    "problem": "反映|发现|指出|存在|村民说",
    "situation": "查看|察看|来到|走进|了解到|听取|询问|观摩|讲解|示范|围坐",
}
SPEAKER = {
    "problem": "^[^，]{0,12}?(?:反映|发现|指出)[，：]?",
    "action": "^[^，]{0,12}?(?:建议|提议)[，：]?",
}
ITEM = "^(?:[一二三四五六][是要]|其[一二三]，)"
ANNOUNCES_EVENT = r"\d\s*月\s*\d+\s*日|^近日|^日前"
ONLY_COUNTS = r"(?:意见|建议|问题)\d+[条个件]"
MAX_NEWS_PART_LENGTH = 200


def digest(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:8]


def anonymize(text: str, names: Iterable[str] = ()) -> str:
    known = {*names, *(match["name"] for match in re.finditer(NAMED_RESIDENT, text))}
    for name in sorted((name for name in known if len(name) > 1), key=len, reverse=True):
        text = re.sub(f"(?:{ROLE})?{re.escape(name)}", SOMEBODY, text)
    text = re.sub(f"{SOMEBODY}(?:[、和与]{SOMEBODY})+等?", "几位村民", text)
    return re.sub(CONTACT_DETAILS, "", text)


def first_sentence(text: str) -> str:
    for sentence in re.split("[。！？\n]", text):
        clauses = (re.sub(WE_OR_NOW, "", clause.strip()) for clause in re.split("[，,]", sentence))
        kept = (clause for clause in clauses if clause and not re.search(POLITE_CLAUSE, clause))
        if words := "，".join(kept).strip("；："):
            return words
    return ""


def from_columns(apps: Any, note: Any) -> dict[str, tuple[str, str]]:
    """Return, by part, the words that were proposed and the text that they were cut from."""
    models = {"opinions": "Opinion", "suggestions": "Suggestion", "disputes": "Dispute"}
    if note.book not in models:
        return {}
    rows = apps.get_model("matters", models[note.book]).objects.using(note._state.db)
    row = rows.filter(pk=note.row).first()
    if row is None:
        return {}
    if note.book == "opinions":
        names = re.findall(NAME, row.speaker)
        problem = re.sub(REPORTING, "", anonymize(row.content, names), count=1)
        return {
            "problem": (first_sentence(problem), row.content),
            "result": (first_sentence(anonymize(row.answer, names)), row.answer),
        }
    if note.book == "suggestions":
        grounds = re.split(DEMAND, anonymize(row.content), maxsplit=1)[0]
        letter = row.letters.order_by("round").last()
        reply = letter.words if letter else ""
        return {
            "problem": (first_sentence(grounds), row.content),
            "result": (first_sentence(anonymize(reply)), reply),
        }
    names = re.findall(NAME, row.parties)
    cause = re.search(CAUSE, anonymize(row.facts, names))
    return {
        "problem": (cause[0] if cause else "", row.facts),
        "result": (first_sentence(anonymize(row.agreement, names)), row.agreement),
    }


def from_news(note: Any) -> dict[str, tuple[str, str]]:
    as_lists = note.book == "inspections"
    lines: dict[str, list[str]] = {}
    for found, words in statements(anonymize(note.material)):
        part = "problem" if found == "situation" and not as_lists else found
        line = re.sub(SPEAKER[part], "", words) if as_lists and part in SPEAKER else words
        line = re.sub(ITEM, "", line)
        taken = lines.setdefault(part, [])
        if line and line not in taken and len("\n".join((*taken, line))) <= MAX_NEWS_PART_LENGTH:
            taken.append(line)
    return {part: ("\n".join(taken), "") for part, taken in lines.items()}


def statements(news: str) -> Iterator[tuple[str, str]]:
    for sentence in re.findall("[^。！\n]+[。！]", news):
        is_lead = re.search(ANNOUNCES_EVENT, sentence) and "反映" not in sentence
        if is_lead or re.search(PRIVATE_MATTER, sentence):
            continue
        runs: list[tuple[str, str]] = []
        for half in sentence.strip("。！ \u3000").split("；"):
            if runs and re.match(ITEM, half):
                runs.append((runs[-1][0], half))
            else:
                runs += runs_of_clauses(half)
        yield from runs


def runs_of_clauses(words: str) -> list[tuple[str, str]]:
    runs: list[tuple[str, list[str]]] = []
    lead: list[str] = []
    for clause in words.split("，"):
        part = next((part for part, cue in CUES.items() if re.search(cue, clause)), "")
        if re.search(ONLY_COUNTS, clause) and part != "result":
            continue
        if runs and (part in {"", runs[-1][0]} or runs[-1][0] == "result"):
            runs[-1][1].append(clause)
        elif part:
            has_lead = part in {"situation", "result"} and not runs
            runs.append((part, [*(lead if has_lead else ()), clause]))
        else:
            lead.append(clause)
    return [(part, "，".join(clauses)) for part, clauses in runs]


def write_out(apps: Any, schema_editor: Any) -> None:
    notes = apps.get_model("reports", "RecordNote").objects.using(schema_editor.connection.alias)
    for note in [note for note in notes.iterator() if note.verdicts]:
        proposed = from_news(note) if note.material else from_columns(apps, note)
        verdicts, written = dict(note.verdicts), {}
        for part, (words, source) in proposed.items():
            if verdicts.get(part) != digest(words) or getattr(note, COLUMNS[part]):
                continue
            written[COLUMNS[part]] = words
            del verdicts[part]
            if source:
                # The words still go when their record is corrected, made secret or erased.
                verdicts[part] = f"@{digest(source)}"
        if written:
            notes.filter(pk=note.pk).update(verdicts=verdicts, **written)


class Migration(migrations.Migration):
    dependencies = [
        ("matters", "0022_year_only"),
        ("reports", "0014_edition_key_offset"),
    ]

    operations = [migrations.RunPython(write_out, migrations.RunPython.noop)]
