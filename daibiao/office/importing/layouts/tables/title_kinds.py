"""Read the choice values that a title, sheet name, file name or section gives all its rows."""

import re
from collections.abc import Container
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing.choice_guesses import guess_choice, rank_choices
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.schemas import RegisterSchema, choice_words
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import BY_CODE

_NUMBER = re.compile(
    r"^(?:[一二三四五六七八九十]+[、.．]|[（(][一二三四五六七八九十\d]+[)）]|\d+[、.．_-]"
    r"|附?表[一二三四五六七八九十][、.．:：]?)"
)
_COUNT = re.compile(r"[（(][^（(）)]*[)）]$|[：:]$")
_YEAR = re.compile(r"(?:20\d{2}年?度?|本年度?|今年)")
_REGISTER_SUFFIX = re.compile(
    r"(?:活动|工作|情况|事项|问题|登记|记录|统计|汇总|明细|一览|台账|台帐|清单|名单|名册|花名|表|册|簿|本|[细底总]?[账帐]|类|方面"
    r"|受理|收集|收到|接收|听取|意见|民意|民情|诉求)+$"
)
_OF_DEPUTIES = re.compile(
    r"^[镇乡县]?(?:(?:人大)?代表|人大(?:主席团)?)(?=..)"
)  # 人大代表执法检查账
_MEETING = re.compile(r"第?[一二三四五六七八九十\d]{1,4}(届|次).{0,12}会议?|人代会|代表大会")
_DURING = re.compile(r"(?:大会|会议|人代会)期间")
_BETWEEN = re.compile(r"闭会|平[时常]|会[之以]?后|会外|非会议")
_INCLUDING = re.compile(r"(?<![不未包])(?:包含|包括|含|连同)[^，,；;。（()）\s]*")
_EXCLUDING = re.compile(r"[不未](?:包含|包括|含)[^，,；;。（()）\s]*")
_ASKS = re.compile(r"^(?:是否|有无|列为|列入)+|(?:确定|结果|情况)$")
_CLAUSES = re.compile(r"[，,；;、。但]")
_OF_CANDIDATES = re.compile(r"实事候选项目(?:一览表|汇总表|清单|名单|表)")
_DENIED = re.compile(r"[未没不无]|落选")
_ATTRIBUTE = r"(?:通过|确定|产生|出来)?的(?=[^，。；]{0,8}项目)"
IN_SESSION = "in_session"
MIN_LEAD_RATIO = 1.5

_UNNAMED = re.compile(r"(?:[Ss]heet|工作表)\d*")
MAX_AMBIGUOUS_LENGTH = 2  # characters; 整改 and 完成 may name the whole register

_TITLE_CLAUSES = re.compile(r"[，,；;。：:（）()\s]+")
_FOR_ALL_ROWS = re.compile(
    r"(?:均|全部|全都|都|一律|皆)(?:已经?|为|是|系|属于?|表示|采[用取])?(.{2,12})$"
)
_NEGATION = re.compile(r"[未没不无非]")


def exact_choice_in(kind: RegisterSchema, text: str, assigned: Container[str]) -> dict[str, Any]:
    """Return {field: option} if a title or tab is exactly one option (三、邻里纠纷类), else {}.

    Fields in `assigned` are skipped. So is the status, since 已办结 in a title may only describe a
    filter.
    """
    if (
        kind.field(IN_SESSION)
        and IN_SESSION not in assigned
        and (when := is_raised_in_session(text)) is not None
    ):
        return {IN_SESSION: when}
    register = BY_CODE[kind.code]
    bare = _COUNT.sub("", _NUMBER.sub("", _YEAR.sub("", remove_spaces(text))))
    stem = _REGISTER_SUFFIX.sub("", bare)
    words = {plain_cell(bare), plain_cell(stem), plain_cell(_OF_DEPUTIES.sub("", stem))} - {""}
    if register.is_roll or not words:
        return {}
    answers = {
        field.name: code
        for field in kind.fields
        if field.kind is Kind.CHOICE
        and field.name not in {register.state, *_fields_in(assigned, kind)}
        for code in {choice_words(field.choices).get(word) for word in words} - {None}
        if not _only_names_register(kind, field.choices, code, words)
    }
    return answers if len(answers) == 1 else {}


def fuzzy_choice_in(kind: RegisterSchema, text: str) -> dict[str, Any]:
    """Return {field: option} if the text clearly resembles one (二、惠农政策宣讲), else {}."""
    state = BY_CODE[kind.code].state
    answers = {
        field.name: codes[0]
        for field in kind.fields
        if field.kind is Kind.CHOICE and field.name != state
        if len(codes := match_choice_codes(field.choices, text)) == 1
        if guess_choice(field.choices, text) == codes[0]
    }
    if len(answers) < 2:
        return answers
    # 电力网络 is nearer to a topic than to a way of writing in
    near = {name: _nearness(kind, name, text) for name in answers}
    best, second = sorted(near, key=lambda name: -near[name])[:2]
    return {best: answers[best]} if near[best] > MIN_LEAD_RATIO * near[second] else {}


def _nearness(kind: RegisterSchema, name: str, text: str) -> float:
    field = kind.field(name)
    return max(rank_choices(field.choices, text).values(), default=0.0) if field else 0.0


def yes_no_in_section(kind: RegisterSchema, text: str) -> dict[str, Any]:
    """Return, by field, the yes/no values that a section title states for its rows."""
    questions = {
        field.name: {_ASKS.sub("", word) for word in field.words}
        for field in kind.fields
        if field.kind is Kind.YES_NO
    }
    answers: dict[str, Any] = {}
    for clause in _CLAUSES.split(remove_spaces(text)):
        asked = {
            name: min(clause.find(word) for word in found)
            for name, words in questions.items()
            if (found := [word for word in words if len(word) > 1 and word in clause])
        }
        for name, at in asked.items():
            # 列入候选未选上: what stands behind denies only the last thing that is asked
            scope = clause if name == [*asked][-1] else clause[:at]
            answers[name] = not _DENIED.search(scope)
    return answers


def yes_no_in_title(kind: RegisterSchema, text: str) -> dict[str, bool]:
    """Return, by field, the yes/no values that a table's title states for all rows."""
    asked = {
        f.name: {_ASKS.sub("", w) for w in f.words} for f in kind.fields if f.kind is Kind.YES_NO
    }
    title = remove_spaces(text)
    found = {name: [w for w in words if len(w) > 1 and w in title] for name, words in asked.items()}
    matches_by_field = {
        name: [m for word in words if (m := re.search(f"{word}{_ATTRIBUTE}", title))]
        for name, words in found.items()
    }
    denied = {
        name
        for name, matches in matches_by_field.items()
        for m in matches
        if _DENIED.search(title[: m.start()][-2:])
    }
    said = {name: name not in denied for name, matches in matches_by_field.items() if matches}
    if "candidate" in asked and _OF_CANDIDATES.search(title):
        said.setdefault("candidate", True)
    return said


def _only_names_register(
    kind: RegisterSchema, choices: str, code: str | None, words: set[str]
) -> bool:
    """Whether a title's words only name the register, and so do not select the option `code`."""
    first = next(iter(choice_words(choices).values()))
    return code == first and any(word in title for title in kind.titles for word in words)


def _fields_in(assigned: Container[str], kind: RegisterSchema) -> set[str]:
    return {field.name for field in kind.fields if field.name in assigned}


def is_raised_in_session(text: str) -> bool | None:
    """Whether a title says its suggestions were raised at a session (True) or between (False).

    Returns None if it says neither or both. What a title includes (含闭会期间) is only some of its
    rows, and what it excludes is none.
    """
    included = " ".join(_INCLUDING.findall(text))
    if any(pattern.search(included) for pattern in (_BETWEEN, _DURING, _MEETING)):
        return None
    text = _EXCLUDING.sub("", text)
    between, during = (
        bool(_BETWEEN.search(text)),
        bool(_DURING.search(text.replace("闭会期间", ""))),
    )
    if between or during:
        return None if between and during else during
    return True if _MEETING.search(text) else None


def state_from_tab(kind: RegisterSchema, tab: str) -> dict[str, Any]:
    """Return the state of all rows, if the tab is exactly a state word: 已办结."""
    field = kind.field(BY_CODE[kind.code].state)
    if field is None or field.choices not in outcomes.state_choices():
        return {}
    code = (
        choice_words(field.choices).get(plain_cell(tab))
        if len(tab) > MAX_AMBIGUOUS_LENGTH
        else None
    )
    return {field.name: code} if code else {}


def fallback_name(title: str, tab: str, file_name: str) -> str:
    """Return the file name if the table has no title and a default tab name, else ""."""
    return file_name if not title and _UNNAMED.fullmatch(tab) else ""


def parse_title_choices(
    kind: RegisterSchema, title: str, assigned: Container[str]
) -> dict[str, Any]:
    """Return the choices that a title makes for all rows: 代表均表示满意, 全部为入户.

    A clause counts only if it fits exactly one unassigned field.
    """
    values: dict[str, Any] = {}
    clauses = (
        _FOR_ALL_ROWS.search(remove_spaces(clause)) for clause in _TITLE_CLAUSES.split(title)
    )
    for clause in clauses:
        if clause is None or _NEGATION.search(clause[0]):
            continue
        answers = {
            field.name: codes[0]
            for field in kind.fields
            if field.kind is Kind.CHOICE and field.name not in assigned
            if len(codes := match_choice_codes(field.choices, clause[1])) == 1
        }
        if len(answers) == 1:
            values |= answers
    return values
