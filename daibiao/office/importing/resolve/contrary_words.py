"""Question a row whose remarks contradict its parsed values.

A line may say three things: that a matter is done, that an event or a payment took place, and how
many deputies came. `CONTRARY_WORDS` has the words against each. They are looked for in what no
parser used: the remark, cells that went to the remark, and the asides of the title.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto

from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import LEFT_EMPTY
from daibiao.office.importing.layouts.parsers.event_rows import OTHERS, PARTICIPANTS
from daibiao.office.parsing.lines import ImportLine, LineStanding, ProblemSeverity
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.unclear_remarks import ask_whether_it_counts
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_CODE

NOT_DONE = "said_not_done"
OTHERS_INCLUDED = "others_included"
SORTED_OUT = "deputies_sorted_out"  # key of a line's facts: its count is of deputies alone
MAX_NOTE_LENGTH = 40  # a longer text tells a story, in which such words may be about anything


class ContraryKind(Enum):
    UNFINISHED = auto()
    PLANNED = auto()
    NOBODY_CAME = auto()
    INCLUSION = auto()


CONTRARY_WORDS = {
    ContraryKind.UNFINISHED: re.compile(
        r"[未没]有?(?:真正|彻底|完全|全部|得到|能)?"
        r"(?:[开动施完竣]工|完成|解决|落实|整改|兑现|化解|履行|[修建改办做](?:[好成完]|\b))"
        r"|停[工建]|缓建|暂停|搁置|烂尾|合同约定|(?:预计|计划|拟)[^，。；]{0,8}(?:[开完竣]工|完成|建成)"
    ),
    ContraryKind.PLANNED: re.compile(r"^[^一-鿿]*(?:拟(?![定写稿]).{0,4}|预算数?|预计|计划|暂定)$"),
    ContraryKind.NOBODY_CAME: re.compile(
        r"(?:没有?|无)(?:派?人|代表)(?:去|参[加训会])|[我本][镇乡][未没]有?(?:派人|去|参[加训会])"
    ),
    ContraryKind.INCLUSION: re.compile(
        rf"(?<!不)(?:含|包括)[^，。；）)]{{0,6}}(?:{OTHERS})|(?:{OTHERS})也参加"
    ),
}
# Beside the registers that declare their `completion`.
_DONE_STATES = {
    "opinions": {"closed"},
    "suggestions": {"A"},
    "disputes": {"written", "oral", "settled"},
}
_DATED_ACTS = frozenset({"funds", "subsidies", "visits"})  # beside the registers of events
_ASIDE = re.compile(r"[（(【]([^（()）【】]+)[）)】]|^([^：:]+)[：:]")
_DONE_SINCE = re.compile(r"已(?!停|暂停)|复工")  # 原先没有修，现已修好


def ask_about_contrary_words(line: ImportLine) -> None:
    """Add a question where a row's remark contradicts its values: 已完工 beside 停工."""
    if line.standing is not LineStanding.CONFIRMED:
        return
    register = BY_CODE[line.register]
    notes = [(where, text) for where, text in notes_of(line) if len(text) <= MAX_NOTE_LENGTH]
    if notes:
        _ask_whether_done(line, register, notes)
    if SORTED_OUT not in line.facts:
        _ask_who_is_counted(line, register, notes)
    if register.event_kind or register.slug in _DATED_ACTS:
        asides = _ASIDE.findall(as_text(line.values.get(register.title)))
        _ask_whether_held(line, [*notes, *(("名称", "".join(aside)) for aside in asides)])


def notes_of(line: ImportLine) -> Iterator[tuple[str, str]]:
    """Yield the heading and the text of the remark, and of each cell that goes there."""
    if remark := line.values.get("remark") or line.values.get("event__remark"):
        yield "备注", as_text(remark)
    for cell in line.remark_cells:
        heading, _, text = cell.partition("：")
        yield heading, text


def _is_open(line: ImportLine, name: str) -> bool:
    """Whether the field has a value that the clerk did not supply, and no question yet."""
    asked = (p.field for p in line.problems if p.kind is not ProblemSeverity.REPAIRED)
    is_answered = line.values.origin(name) is FROM_ANSWER
    return line.values.get(name) is not None and not is_answered and name not in asked


def _ask_whether_done(line: ImportLine, register: Register, notes: list[tuple[str, str]]) -> None:
    completion = register.completion
    done_states = {completion.done} if completion else _DONE_STATES.get(register.slug, ())
    if completion and completion.day in line.values:
        name = completion.day
    elif line.values.get(register.state) in done_states:
        name = register.state
    else:
        return
    offer = None if name == register.state else LEFT_EMPTY
    for where, text in notes:
        words = CONTRARY_WORDS[ContraryKind.UNFINISHED].search(text)
        if words and _is_open(line, name) and not _DONE_SINCE.search(text, words.end()):
            heading = register.column(name).heading
            message = f"按“{heading}”是已经办成，“{where}”却写着“{words[0]}”，请核对。"
            line.doubt(NOT_DONE, message, field=name, suggestion=offer)


def _ask_who_is_counted(line: ImportLine, register: Register, notes: list[tuple[str, str]]) -> None:
    if not (name := register.head_count_field):
        return
    heading = register.column(name).heading
    # Where others have a count of their own, only the deputies' cell can speak against itself.
    has_others = line.values.get("residents") is not None or "attended" in line.columns
    about_it = [n for where, n in notes if where == heading or (where == "备注" and not has_others)]
    found = [CONTRARY_WORDS[ContraryKind.INCLUSION].search(text) for text in about_it]
    if not has_others:
        found.append(re.search(OTHERS, line.facts.get(PARTICIPANTS, "")))
    for words in filter(None, found):
        if _is_open(line, name):
            message = f"“{heading}”只算代表，这一行却写着“{words[0]}”，请填写其中代表的人数。"
            count = str(line.values[name])
            line.doubt(OTHERS_INCLUDED, message, field=name, suggestion=LEFT_EMPTY, text=count)


def _ask_whether_held(line: ImportLine, notes: list[tuple[str, str]]) -> None:
    for where, text in notes:
        if where in {"名称", "备注"} and CONTRARY_WORDS[ContraryKind.PLANNED].search(text):
            ask_whether_it_counts(line, text, LineStanding.PLANNED, where)
        elif words := CONTRARY_WORDS[ContraryKind.NOBODY_CAME].search(text):
            ask_whether_it_counts(line, words[0], LineStanding.CANCELLED, where)
