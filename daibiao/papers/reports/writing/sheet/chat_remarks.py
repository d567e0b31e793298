"""Separate the paper's text in a chat model's reply from the model's remarks to its user."""

from collections.abc import Sequence
from enum import Enum, auto

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.sections import OUTLOOK
from daibiao.text.documents.outline import classify_heading, is_heading

MAX_SIGNATURE_CHARS = 30
OPENING_CHARS = 12
_QUOTED = lazy_re("“[^”]*”|《[^》]*》")
_ABOUT_THE_CHAT = lazy_re(
    r"[您你](?!们)|要不要|需要我|我(?:可以|再|已)|^(?:好的|收到|明白|抱歉)[，。！]|[上前]文|未完待续|[读念]起来"
    r"|^[（(]?未完|^[（(]?请?(?:发送|回复|输入)[）)。]?$|(?:接着|继续)写[：:]|我(?:接着|继续)写|先写到这"
    r"|(?:AI|人工智能|大模型) ?(?:辅助)?生成|仅供参考|字数|\d字(?:左右|以内)|[约共至到]\d{3,}字"
)
_NOTE = lazy_re(
    r"[（(［]?(?:.{0,4}说明|注|备注|.{0,2}提示|.{0,2}(?:修改|改动|调整).{0,2})(?:[：:］]|$)"
)
_CLOSE = lazy_re(
    r"让我们.*[！!。]$|(?:奋斗|贡献|力量|篇章)[！!]$|^谢谢|^特此|^(?:报告|汇报)完毕"
    r"|^以上.{0,30}(?:审议|评议|指正|审阅)|^请各位.{0,12}(?:审议|评议|指正)[。！]$"
    r"|请.{0,8}批评指正[。！]|谢谢大家[。！]?$"
)
OMISSION = lazy_re(
    r"[…\s]*[（(［\[](?:[^（）()]{0,40}(?:不变|同原[文稿]|同上|未[作做]?修?改|省略|从略)[^（）()]{0,12}"
    r"|(?:.{0,12}[，下中前后])?略)[）)］\]][。…]*$"
    r"|^(?:…+|\.{3,}|略。?|(?:其余|其他|以下|以上|[此本]部分).{0,10}不变。?)$"
)
# What a chat says of its own edit, in brackets within a line of the paper.
ASIDE = lazy_re(
    r"[（(【](?:已?(?:新增|修改|改写|调整|压缩|精简|润色|合并|补充)(?:后|版|稿|内容)?|约?\d+字(?:左右)?"
    r"|[^（）()【】]{0,20}(?:[此本这]一?[句段]|此处|如不需要|原文为)[^（）()【】]{0,40})[）)】]"
)
_OF_THE_OFFICE = lazy_re(
    "代表|主席团|人大|我们|群众|党|监督|政府|工作|建议|[村镇乡]|^[一二三四五六]是"
)
_SPEAKS_TO_THE_HALL = lazy_re("各位代表|同志们|[一二三四五六]是|下一步|.{0,20}(?:我们|主席团)")
_SIGNATURE = lazy_re(r"(?:主席团|人大|办公室|工委|[\d一二三四五六七八九十][月日])$")


class LineVoice(Enum):
    PAPER = auto()
    DOUBTFUL = auto()  # unmarked in a marked answer, and nothing in it sounds like the paper
    CHAT = auto()
    OMISSION = auto()  # stands for text that the chat did not repeat


def is_close(text: str) -> bool:
    """Whether the line reads like the last words of a paper."""
    return bool(_CLOSE.search(text)) and not is_heading(text)


def speaks_to_user(text: str) -> bool:
    return bool(_ABOUT_THE_CHAT.search(_QUOTED.sub("", text)))


def voices_of(texts: Sequence[str], marked: Sequence[bool]) -> list[LineVoice]:
    """Classify each line of a chat model's reply: paper text, chatter, omission or doubtful.

    `marked` says which lines cite numbered facts.
    """
    end, cites = _end_of_paper(texts), any(marked)
    # After a part's last marked sentence, with no heading or close to come, a chat comments on it.
    last_own = max(
        (n for n, text in enumerate(texts) if marked[n] or is_heading(text) or is_close(text)),
        default=0,
    )
    if not (cites and marked[last_own]):
        last_own = len(texts)
    voices = []
    for index, text in enumerate(texts):
        is_signature = len(text) <= MAX_SIGNATURE_CHARS and _SIGNATURE.search(text)
        is_trailing = index > last_own and not _SPEAKS_TO_THE_HALL.match(text)
        if OMISSION.match(text):
            voices.append(LineVoice.OMISSION)
        elif (index >= end and not is_signature) or ASIDE.fullmatch(text):
            voices.append(LineVoice.CHAT)
        elif marked[index] or is_heading(text) or is_close(text):
            voices.append(LineVoice.PAPER)
        elif speaks_to_user(text):
            voices.append(LineVoice.CHAT)
        elif cites and (
            text.endswith(("？", "）")) or not _OF_THE_OFFICE.search(text) or is_trailing
        ):
            voices.append(LineVoice.DOUBTFUL)
        else:
            voices.append(LineVoice.PAPER)
    return voices


def _end_of_paper(texts: Sequence[str]) -> int:
    """Return the index of the line at which the paper ends and the chat model's notes begin."""
    end = len(texts)
    for index in reversed(range(1, len(texts))):
        text = texts[index]
        if _NOTE.match(text):
            end = index
        elif is_close(text) and not speaks_to_user(text):
            return index + 1
        elif _opens_part(text):
            break
    return end


def _opens_part(text: str) -> bool:
    """Whether a line begins a section of the paper; a chat model's own 1. and 2. do not."""
    if is_heading(text):
        return classify_heading(text)[0] in {"heading1", "heading2"}
    return bool(OUTLOOK.search(text[:OPENING_CHARS]))


def split_off_asides(line: str) -> list[str]:
    """Return the line without the chat model's bracketed remarks, then each of those remarks."""
    if OMISSION.search(line):
        return [line]
    return [ASIDE.sub("", line), *ASIDE.findall(line)]
