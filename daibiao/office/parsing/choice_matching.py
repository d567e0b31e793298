"""Match a cell's text to the codes of a choice: exactly first, then by the longest word inside."""

import re
from functools import lru_cache

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import ANY_MONTH, DAY_IN_CELL, DAY_WITHOUT_YEAR, MONTH, YEAR_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.office.parsing.embedded_choices import find_embedded_choice, negated_codes
from daibiao.office.parsing.schemas import choice_words, unsure_words
from daibiao.office.parsing.spelling import strip_decoration
from daibiao.office.parsing.synonyms import find_known_variant
from daibiao.office.parsing.words import plain_cell, words_of

_FILLER = re.compile(r"书面|正式|统一|及时|依[法规]|按[程规]序?定?|进行|给予|予以|[做作]出")
_ACTOR_PREFIX = re.compile(
    r"^(?:[省市州县区镇乡](?:里|级)?(?:人大(?:常委会|主席团)?)?|上级|上面)(?=.{2})"
)
# elsewhere 县人大 is the answer itself, and 市场 no 场
_STATE_CLASSES = frozenset(
    {"Result", "Outcome", "PlanState", "FindingState", "HomeState", "Condition"}
)

_SEPARATOR = re.compile(r"[、,，;；/|┋＋+\s和及与兼]+")
_LIST_SEPARATOR = re.compile(r"\s*[、/|┋＋+和及与兼]\s*")
_DATED_ACTION = lazy_re(rf"{ANY_MONTH}\d{{1,2}}[日号]?[一-鿿]{{1,4}}了")  # 11月19日催过了
# C类-所提问题列入计划解决
_LEADING_CLASS = re.compile(r"([A-Da-d甲乙丙丁][类等级件])\s*[-—－:：、（(]")
_LETTER = re.compile(r"(?<![A-Za-z\d])[A-D](?![A-Za-z\d])")
_MODIFIER = re.compile(r"^[^未没不无]{3,}的(?=[^的]{2,}$)")  # 在工厂做工的工人
_BY_SOMEBODY = re.compile(r"^由(?:代表)?[一-鿿]{2,3}(?=[写提])")  # 由张三写成建议交来
_BRACKETS = re.compile(r"[（）()\[\]【】“”\"]")
_NOT_YET = re.compile(r"^(?:[还尚暂仍]?没有?|[还尚暂仍]未)(?=..)")  # 还没验收 is 未验收
_PERFECTIVE = re.compile(r"(?<=[^\W不])了(?=[^\W了])|了$")  # 挂了牌 is 挂牌
_TRAILING_DATE = lazy_re(rf"(?<=.{{2}})\s*{YEAR_IN_CELL}{DAY_WITHOUT_YEAR}$")  # 书面 2026/1/6
# 书面 10/21; after 完成 it may be a fraction
_TRAILING_SHORT_DATE = lazy_re(rf"(?<=[一-鿿]{{2}})\s*{DAY_WITHOUT_YEAR}$")
_LEADING_DATE = lazy_re(rf"^(?:{DAY_IN_CELL}|20\d{{2}}年(?:{MONTH})?)\s*(?=[^\d\s])")
_SUBCATEGORY = re.compile(r"(?<=[一-鿿]{2})[-－—·:：][一-鿿]{2,8}$")  # 培训-惠民政策
_TYPE_INFIX = re.compile(r"(?<=..)[性式型](?=..)|(?<=.)本(?=级)")  # 专题性调研, 村本级
# 事假未出席 counts as leave; 未请假缺席 does not.
_ON_LEAVE = re.compile(
    r"([^未没不无]{0,4}假)[，,、]?(?:(?:未能?|没有?|不能?)(?:出席|到[会场]?|来|参[加会])|缺[席会勤])"
)
_TICKED = re.compile(r"[☑☒■√✓✔]\s*([^□☐☑☒■√✓✔\s]+)")
_UNTICKED = re.compile(r"\s*[□☐][^☑☒■√✓✔]*$")
_NUMBERED = re.compile(r"^\d{2}(?=[一-鿿]{2})")  # 06教育
_NEGATED_WORD = re.compile(r"(?:[还尚暂仍]?(?:没有?|未)|不|无)(.{2,})$")
_CLAUSES = re.compile(r"[，,；;。]")
_RESERVATION = re.compile(r"[未没不无难待缓但却再等]|正在|继续|尚|还[在要差]|[中着]$")
# 调解不成，告知起诉: the advice is not a second outcome
_ADVICE = re.compile(r"(?<=[成果败拢])[，,；;、]\s*已?(?:告知|引导|建议|劝|叫|让)[^，,；;]*$")
# 修好，已告知本人: notifying the person is not a referral
_FEEDBACK_CLAUSE = re.compile(
    r"(?<=.)[，,；;、。]\s*(?:已经?)?(?:当面|电话)?(?:告知|告诉|通知|回复|回告|反馈给?)了?"
    r"(?:反映人|来访人|来信人|提出人|当事人|本人|群众|户主|村民|选民|对方|[他她其])(?:本人)?了?$"
)
# Negations that leave the outcome intact: 没写协议, 不找了
_HARMLESS_NEGATION = re.compile(
    r"[未没]有?[写签立订][^，,；;。]{0,4}(?:协议书?|字据|条子|书面的?)|^不[^了]{1,3}了$"
    r"|不(?:超过|少于|低于|高于|多于)"
)
_NEUTRAL_CLOSINGS = frozenset({"了结", "结案", "已结案", "已了结"})  # 办不了，说明了原因，了结
_NEGATION = re.compile(r"[未不没无非]")
_RETRACTION = re.compile(r"[未不没无非]|^[以之]?[外后]")
MAX_WORD_LENGTH = 6
_CANCELLED = "cancelled"
_INTERIM_STATES: dict[str, frozenset[str | None]] = {
    "Result": frozenset({"open", "referred"}),
    "Outcome": frozenset({"open", "transferred"}),
    "PlanState": frozenset({"open"}),
    "HomeState": frozenset({"built", None}),  # 在用，县里来验收过，合格
}
_SERIAL_NUMBER = re.compile(r"(?<=[一-鿿])第\s*\d+\s*[号件](?=[一-鿿])")
_SENT = re.compile(
    r"(?:分[流派送办]|派[单发送]|[下推]派|提[级请]|呈[报送]|上[报交]|移[交送]|[转报推]送|转[办报交请]|交[由办]"
    r"|批[转给]|[请由转交报送批给派])[到至给往由]?([省市州县区旗镇乡村组]|.{2,12}?)"
    r"(?:[阅承查核协督研]?[办处理复]|研究|落实|解决|答复|牵头|负责|协调)*"
)
_TO_COURT = re.compile(
    r"[请让移转送交告建引][^未不没]{0,6}(?:法院|法庭|仲裁|信访|司法途径|诉讼)"
    r"(?:委|[办局]|部门|机关|机构|渠道|途径)?(?:处理|办理|解决)?"
)
_UNIT = re.compile(
    r".{1,10}(?:所|办|办公室|中心|站|局|院|学校|小学|中学|政府|村委|委员会|村委会|居委会|公司|队|科|厂|社区)"
)
_LEVEL = re.compile(r"(?:[省市州县区旗镇乡村组]|社区|街道|乡镇|村组)(?:本?级|里|上)?")
_LEVEL_PATTERNS = (
    ("county", re.compile(r"^[县区市旗州省]|[县区市旗]\w*局$")),
    (
        "village",
        re.compile(
            r"村委|村两委|村支|居委|社区|嘎查|^[^镇乡]{1,4}(?<!农)村$|组$|^[由交转给]*村组?(?:本?级|里|上)?(?:[去来]?承?办|自己[去来]?办|自办|办理|处理|负责|落实|解决)?$"
        ),
    ),
    ("township", re.compile("")),
)
_NEGATED_LEVEL = re.compile(
    r"[（(，,；;]?不(?:是|兼|含)[^，,；;）)]*[）)]?"
)  # 县人大代表（不是乡代表）
_LEVELS = {"township": "镇乡", "county": "县区", "city": "市州"}
# 省 as a level, not as part of an address such as 甘肃省云川县
_PROVINCE = re.compile(
    r"(?:^|[\W镇乡县区市州兼和及])省(?:$|[\W镇乡县区市州兼和及两三四])"
    rf"|省(?:级(?!\w)|级?(?:人大|人民代表|代表)|第?[\d{ONE_TO_TEN}]+届)"
)


def strip_filler(name: str, text: str) -> str:
    """Remove words that do not affect the choice: 形成书面建议 → 形成建议, 县人大验收过关 →
    验收过关.
    """
    stripped = _FILLER.sub("", text)
    return _ACTOR_PREFIX.sub("", stripped) if name in _STATE_CLASSES else stripped


@lru_cache(maxsize=8192)
def match_choice_codes(name: str, text: str) -> tuple[str, ...]:
    """Return the codes that a cell names: none if it is unknown, several if it names several."""
    text = strip_decoration(text)
    if name == "Presence" and (leave := _ON_LEAVE.fullmatch(text)):
        return _match_codes(name, leave[1])
    if codes := _match_codes(name, text):
        return codes
    outer, _, inner = text.replace("(", "（").partition("（")
    code = choice_words(name).get(plain_cell(inner.rstrip("）)"))) if inner else None
    if code and plain_cell(outer) in unsure_words(name):  # 已化解（书面）
        return (code,)
    if plain_cell(text) in unsure_words(name):
        return ()
    reduced = strip_filler(name, text)
    return _match_codes(name, reduced) if len(reduced) > 1 and reduced != text else ()


def _match_codes(name: str, text: str) -> tuple[str, ...]:
    words, original = choice_words(name), text.strip()
    text = _NUMBERED.sub("", ticked_options(text) if "□" in text or "☐" in text else text)
    text = _BY_SOMEBODY.sub("", strip_dates(_FEEDBACK_CLAUSE.sub("", _ADVICE.sub("", text))))
    text = letter[1] if (letter := _LEADING_CLASS.match(text)) else text
    text = _TRAILING_SHORT_DATE.sub("", text) if name == "Outcome" else text
    bare = plain_cell(text)
    code = (
        _match_final_state(name, _BRACKETS.sub("，", text)) if "（" in text or "(" in text else None
    )
    code = (
        code
        or words.get(bare)
        or words.get(_NOT_YET.sub("未", bare))
        or _match_final_state(name, text)
    )
    code = code or words.get(_TYPE_INFIX.sub("", bare)) or _choose_by_synonym(name, bare)
    done = _PERFECTIVE.sub("", bare)  # 脱了贫的 is 脱贫
    code = (
        code
        or words.get(done)
        or words.get(done.removesuffix("的"))
        or _match_subcategory(name, text)
    )
    if code is None and name == "PlanState" and _DATED_ACTION.fullmatch(original):
        code = "done"
    if code is not None:
        return (code,)
    if bare in unsure_words(name) and not _BRACKETS.search(text):
        return ()
    parts = [plain_cell(part) for part in _SEPARATOR.split(text.strip()) if part.strip()]
    if len(parts) > 1 and all(part in words for part in parts):
        return tuple(dict.fromkeys(words[part] for part in parts))
    whole = _BRACKETS.sub("", remove_spaces(text))
    if whole in words:
        return (words[whole],)
    code = (
        _match_clauses(name, text)
        or words.get(_MODIFIER.sub("", bare))
        or _match_letter(name, text)
    )
    if code is not None:
        return (code,)
    named = _match_list(name, text)
    inside = (
        find_embedded_choice(name, whole)
        or find_embedded_choice(name, bare)
        or _match_route(name, whole)
    )
    return named or ((inside,) if inside else ())


def without_incidentals(name: str, text: str) -> str:
    """Return a cell without what says nothing of its choice: dates, unticked options, advice."""
    text = strip_decoration(text)
    text = _NUMBERED.sub("", ticked_options(text) if "□" in text or "☐" in text else text)
    text = strip_dates(_FEEDBACK_CLAUSE.sub("", _ADVICE.sub("", text)))
    return _NOT_YET.sub("未", _TRAILING_SHORT_DATE.sub("", strip_filler(name, text)))


def _choose_by_synonym(name: str, bare: str) -> str | None:
    """Return the state that is worded with a synonym (调处未成), or None."""
    is_a_state = name in _INTERIM_STATES and bare not in unsure_words(name)
    return (
        choice_words(name).get(find_known_variant(bare, choice_words(name))) if is_a_state else None
    )


def _match_subcategory(name: str, text: str) -> str | None:
    """Return the choice before a dash, unless the rest makes it another: 列席-党政联席会."""
    words = choice_words(name)
    general = words.get(plain_cell(_SUBCATEGORY.sub("", text)))
    if general is None or not (sort := _SUBCATEGORY.search(text)):
        return general
    return words.get(plain_cell(text[: sort.start()] + sort[0][1:]), general)


def _match_letter(name: str, text: str) -> str | None:
    """Return the choice named by the text's only class letter (列了计划（C）), or None."""
    letters = _LETTER.findall(text)
    return choice_words(name).get(f"{letters[0]}类") if len(letters) == 1 else None


def _match_list(name: str, text: str) -> tuple[str, ...]:
    """Return the codes of a list of short words that each name one: 农技课、惠农政策课."""
    parts = [plain_cell(part) for part in _LIST_SEPARATOR.split(text.strip())]
    is_list = (
        len(parts) > 1 and max(map(len, parts)) <= MAX_WORD_LENGTH and name not in _INTERIM_STATES
    )
    if not is_list:
        return ()
    codes = [choice_words(name).get(part) or find_embedded_choice(name, part) for part in parts]
    several = tuple(dict.fromkeys(code for code in codes if code))
    return several if all(codes) and len(several) > 1 else ()


def strip_dates(text: str) -> str:
    """Remove dates and serial numbers: 1月15日调解成功 → 调解成功, 写成第1号建议 → 写成建议."""
    return _SERIAL_NUMBER.sub("", _LEADING_DATE.sub("", _TRAILING_DATE.sub("", text)))


def ticked_options(text: str) -> str:
    """Return the ticked options (满意 in ☑满意 □基本满意 □不满意); "" if no box is ticked."""
    return "、".join(_TICKED.findall(text)) or ("" if _UNTICKED.match(text) else text)


def _match_route(name: str, text: str) -> str:
    """Return the route implied by the recipient (请乡林业站阅办, 镇级, 村里), or ""."""
    if name != "Route":
        return ""
    if _TO_COURT.fullmatch(text):
        return "petition"
    match = _SENT.fullmatch(text)
    names_one = match or _UNIT.fullmatch(text) or _LEVEL.fullmatch(text)
    return level_of(match[1] if match else text) if names_one else ""


def names_unit(text: str) -> bool:
    """Return whether a cell under 处理方式 names a unit (水利站), not just a way (镇级交办)."""
    return bool(_UNIT.fullmatch(text)) and not re.search(r"[交转承自督协阅级里村镇乡县]办$", text)


def level_of(unit: str) -> str:
    """Return a unit's level: county for 县交通局, village for 村委会, otherwise township."""
    return next(level for level, pattern in _LEVEL_PATTERNS if pattern.search(unit))


def _match_clauses(name: str, text: str) -> str | None:
    """Return the only code among the clauses if the rest are neutral (已落实，本人看过), else
    None.
    """
    parts = [part.strip() for part in _CLAUSES.split(text.strip()) if part.strip()]
    clauses = [plain_cell(strip_dates(part)) for part in parts]
    if len(clauses) < 2:
        return None
    words = choice_words(name)
    if _CANCELLED in (words.get(clauses[0]), words.get(clauses[-1])):
        return _CANCELLED  # 取消，县里不再组织: the other clauses say why
    meanings = {
        clause: words.get(_PERFECTIVE.sub("", clause))
        or words.get(clause)
        or find_embedded_choice(name, clause)
        for clause in clauses
    }
    codes = {code for clause, code in meanings.items() if clause not in _NEUTRAL_CLOSINGS} - {None}
    codes = codes or set(meanings.values()) - {None}
    others = [clause for clause, code in meanings.items() if code is None]
    # 挂了牌，还没来验收 negates only a later stage
    others = [clause for clause in others if not negated_codes(name, clause) - codes]
    are_neutral = not any(
        _RESERVATION.search(_HARMLESS_NEGATION.sub("", clause)) for clause in others
    )
    is_ongoing = codes <= _INTERIM_STATES.get(name, frozenset())  # 没解决，等县里
    return codes.pop() if (are_neutral or is_ongoing) and len(codes) == 1 else None


def _match_final_state(name: str, text: str) -> str | None:
    """Return the last clause's code if the earlier ones are interim (已转办，办好了), else None."""
    interim = _INTERIM_STATES.get(name, frozenset())
    clauses = [part for part in _CLAUSES.split(text.strip()) if part.strip()] if interim else []
    if len(clauses) < 2:
        return None
    words = choice_words(name)
    *before, last = (words.get(plain_cell(strip_dates(part))) for part in clauses)
    if last == "transferred" and set(before) <= {"failed", "open"}:
        return last  # 调不了，转法庭: others have it now
    return last if last and last not in interim and set(before) <= interim else None


def is_interim_state(name: str, code: str) -> bool:
    """Return whether a matter in that state has not ended."""
    return code in _INTERIM_STATES.get(name, frozenset())


def excluded_codes(name: str, text: str) -> tuple[str, ...]:
    """Return the codes that a negated word rules out: 还没验收 cannot be 验收合格."""
    match = _NEGATED_WORD.match(plain_cell(text))
    return match_choice_codes(name, match[1]) if match else ()


def preferred_label(name: str, code: str) -> str:
    """Return the first word listed for a code."""
    return next((word for word, meaning in choice_words(name).items() if meaning == code), code)


@lru_cache(maxsize=1024)
def parse_congress_levels(text: str) -> tuple[str, ...]:
    """Return the levels that the text names, lowest first: 镇、县, 镇县两级, 县级."""
    bare = (
        _NEGATED_LEVEL.sub("", remove_spaces(text))
        .replace("乡镇", "镇")
        .replace("县区", "县")
        .replace("县（区）", "县")
        .replace("设区市", "市")
    )
    bare = bare.replace("镇人大", "镇").replace("县人大", "县").replace("市人大", "市")
    if bare.startswith("三级"):
        return tuple(_LEVELS)
    if bare.startswith("四级"):
        return (*_LEVELS, "province")
    if bare == "本级":
        return ("township",)
    codes = [
        code for code, characters in _LEVELS.items() if any(sign in bare for sign in characters)
    ]
    return (*codes, "province") if _PROVINCE.search(bare) else tuple(codes)


@lru_cache(maxsize=4096)
def parse_yes_no(text: str) -> bool | None:
    """Return True for √, 是 or 有, False for ×, 否 or 无, and None if the text is neither."""
    text = strip_decoration(text)
    bare = plain_cell(ticked_options(text) if "□" in text or "☐" in text else text)
    yes, no = words_of("values/YesNo", "yes"), words_of("values/YesNo", "no")
    if bare in yes or bare in no:
        return bare in yes
    inside = max((w for w in yes | no if len(w) > 1 and w in bare), key=len, default="")
    if inside and len(inside) * 2 >= len(bare):
        is_negated = not bare.startswith(inside) and _NEGATION.match(bare)  # 未列候选
        # 列入候选未入选 and 会期外 take it back
        is_retracted = inside in yes and _RETRACTION.search(bare.partition(inside)[2])
        return None if is_retracted else inside in yes and not is_negated
    if _NEGATION.match(bare):
        return False
    if re.match(r"[已是有√✓]", bare):
        return True
    last = _CLAUSES.split(text.strip())[-1]  # 票不够，没选上
    return parse_yes_no(last) if last and last != text.strip() else None


def is_a_tick(cell: object) -> bool:
    """Whether the cell is a single character that means yes."""
    return isinstance(cell, str) and len(cell.strip()) == 1 and parse_yes_no(cell) is True
