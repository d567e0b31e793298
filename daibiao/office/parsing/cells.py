"""Parse one cell into a clean value or a flaw, with one parser per kind of column."""

import re
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, numbered_items
from daibiao.lib.cell_text import as_written, is_nothing, remove_spaces
from daibiao.lib.date_tokens import DAY, MONTH, YEAR_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.names import read_name, read_names
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.surnames import may_be_names
from daibiao.office.parsing.choice_cells import parse_choice_cell, question_parser
from daibiao.office.parsing.choice_matching import parse_congress_levels, parse_yes_no
from daibiao.office.parsing.document_numbers import parse_document_number
from daibiao.office.parsing.identifiers import (
    NOTHING,
    CellParser,
    ParsedCell,
    as_text,
    parse_id_cell,
    parse_last_four,
    parse_phone_cell,
)
from daibiao.office.parsing.schemas import ImportField, ProseKind
from daibiao.office.parsing.village_names import normalize_village_name
from daibiao.office.parsing.whole_cells import is_qualified, says_only_unfinished, undated_clauses
from daibiao.office.parsing.yes_or_no import yes_no_parser

_ELECTED = re.compile(
    r"(?:会议|大会|依法|差额|等额)*(?:选举产生|选举|补选|选出|票选)了?(.+?)(?:同志|等)?(?:当选)?(?:为|任|当|担任)(.{2,20})"
)
_BECAME = re.compile(r"(.+?)\s*(?:同志)?当选(?:为)?(.{2,20})")  # 闵运生 当选副镇长
# 选出乡长冉正华、副乡长覃开明
_ONE_POST = r"(?>[^、，]{0,10}?(?:长|主席|主任|书记|委员|代表)[㐀-鿿·]{2,4}(?=[、，和]|$))"
_POSTS = re.compile(rf"(?:选举产生|选举|选出|补选|当选)了?({_ONE_POST}(?:[、，和]{_ONE_POST})*)")
_POST_FIRST = re.compile(r"([^、，]{0,10}?(?:长|主席|主任|书记|委员|代表))([㐀-鿿·]{2,4})")
_BECOMES = "当选"
_RESULT_SEPARATOR = re.compile(r"[、，,](?=[^、，,]{2,12}当选)")
_POST_SEPARATOR = re.compile(r"(?<=[长席任员表])[、，,](?=[^，,为]{2,12}(?:为|担任))")
_AFTER_A_POST = re.compile(r"(?<=[）)])[\s、，,/]+(?=[㐀-鿿·]{2,6}[（(])")
_NAME = re.compile(r"[㐀-鿿·]{2,6}")
_NOBODY = re.compile(r"(?:没有?|无|未)(?:选举|补选|人事|任免)?.{0,4}")

__all__ = [
    "EMPTY_MARKS",
    "NOTHING",
    "CellParser",
    "ParsedCell",
    "accepts_words",
    "are_people",
    "as_text",
    "cell_parser_for",
    "counts_items",
    "normalize_village_name",
    "says_none",
    "says_nothing",
]
EMPTY_MARKS = frozenset(["/", "//", "\\", "—", "——", "-", "--", "―", "、", "…", "……"])
_UNKNOWN = frozenset({"n/a", "na", "不详", "待定", "待填", "未填", "空白"})  # these are no 0
_LISTED_NAMES = ("项目名称", "建议标题")  # a list may number them inside the cell
_NTH = re.compile(r"第?\s*([\d一二三四五六七八九十百]+)\s*[次号期届]")
# 没发 are no papers, 没人来 no visitors and 不花钱 no money
_NONE = re.compile(
    r"[没未无]有?[发印提收来到][放资料材]*|[没无]有?人(?:来访?|到|参加)?|(?:不|没|没有|未|无需)[花用要]钱?|免费|不花费"
)
_ROUTE_AND_UNIT = re.compile(
    r"(?:[交报转请由]{0,2}(?:[镇乡村县市组]|社区)(?:上|里|级|委)?(?:办理|办|处理|解决)?)[（(](.{3,})[）)]"
)
_YEAR_AND_SERIAL = re.compile(r"[〔\[(（]?20\d\d[〕\])）]?年?[-—–/.]?第?(\d{1,2})[次号期]?")
_YEAR_BEFORE = re.compile(r"^\D{0,12}20\d\d\s*年度?(?=\D{0,8}第)")
_TERM = re.compile(r"^.*届(?=.*次)")
_DONE = re.compile(
    r"(?<!未)(?:完工|竣工|完成|交付|建成|验收|投用|投入使用|办结|到位|通[车水电气]|亮灯|点火|开园|启用|[装修建铺做弄干盖搞整][好完成])"
)
# Finishing a stage is not completion: 主体完成
_STAGES = "主体|土建|基础|地基|路基|垫层|招标|招投标|设计|勘察|勘测|测绘|选址|立项|征地|前期|一期"
_STAGE = re.compile(
    rf"(?:{_STAGES})(?:工程|施工|工作|部分|手续|结构)?(?:已经?|基本|全部)?"
    r"(?:完工|完成|竣工|建成|到位|办结|验收|[建做铺弄]好)"
    rf"|完成了?(?:{_STAGES})"
)
_COMPLETE = 100  # per cent
_ONLY_DONE = re.compile(
    r"(?:现|目前|工程|项目|均|已经?|全部|全面|按[时期]|如期|顺利|通过)*+"
    rf"(?:{_DONE.pattern}|合格|通过|使用|运行|运营)+了?"
)
# Paying for work says nothing against its being finished.
_SETTLEMENT = re.compile(r"(?:待|正在)(?:审计|[结决]算|后|支?付|拨付|尾?款)+")
_TENTHS = re.compile(rf"(10|[{ONE_TO_TEN}\d])成")
_UNFINISHED = re.compile(r"正在|预计|计划|明年|下年|即将|争取|拟|停工|停建|缓建|[还只][没差剩]")
_PERCENT = re.compile(r"(\d+(?:\.\d+)?)\s*[%％]")
MAX_PERCENT_LABEL = 4  # 工程进度 or 已完成 only names the number; more words are kept
_DAY = lazy_re(rf"{MONTH}|{YEAR_IN_CELL}\d|\d{{1,2}}[./]{DAY}")
_DAYS = re.compile(r"[天日周]")
# 一批 and the like do not mean one person.
_CROWD = re.compile(
    r"(?:来了?|有)?[一几数]?[大小]?(?:批|群|伙|拨|帮|车|桌|屋子?|院子|堆)(?:人|群众|选民)?"
)
_CONTINUATION = re.compile(r"[，,：:、！!]\s*\n|[\n；;]\s*(?:请|希望|望|恳请|已经|谢谢)")
_NO_FINDINGS = re.compile(r"(?:没有?|无|未)[^，。；]{0,3}(?:意见|建议|问题)$")
MIN_SENTENCE_LENGTH = 5
_ONLY_A_NUMBER = re.compile(r"([1-9]|[1-4]\d)\s*[项件个条名人位]?")


# Election results: 选举妥海龙、哈阿米乃为副乡长 names two people.


def elected_in(text: str) -> tuple[str, ...]:
    """Return each person as 姓名（职务）; unrecognised wording is returned as written."""
    parts = numbered_items.split(_AFTER_A_POST.sub("；", text))
    if any(part.count(_BECOMES) > 1 for part in parts):  # 农燕玲当选乡长、覃志勇当选副乡长
        parts = tuple(one for part in parts for one in _RESULT_SEPARATOR.split(part))
    parts = tuple(one for part in parts for one in _repeat_shared_verb(part))
    return tuple(_parse_results(parts))


def _repeat_shared_verb(part: str) -> list[str]:
    """Split 选举王立新为镇长，陈晓东为副镇长, giving each part its own 选举."""
    first, *others = _POST_SEPARATOR.split(part)
    if not _ELECTED.fullmatch(first):
        return [part]
    return [first, *(other if _ELECTED.match(other) else f"选举{other}" for other in others)]


def _posts(text: str) -> Iterator[str]:
    yield from (f"{match[2]}（{match[1]}）" for match in _POST_FIRST.finditer(text))


def _parse_results(parts: tuple[str, ...]) -> Iterator[str]:
    for part in parts:
        if several := _POSTS.fullmatch(part.strip("。 ")):
            yield from _posts(several[1])
            continue
        elected = _ELECTED.fullmatch(part.strip("。 ")) or _BECAME.fullmatch(part.strip("。 "))
        names = [name.text for name in read_names(elected[1])] if elected else []
        if elected and names and all(map(_NAME.fullmatch, names)):
            yield from (f"{name}（{elected[2]}）" for name in names)
        elif not _NOBODY.fullmatch(part.strip("。 ")):
            yield part


def cell_parser_for(field: ImportField, heading: str = "", unit: str = "") -> CellParser:
    """Return a column's parser; `unit` is the bracketed unit of its heading."""
    if special := _SPECIAL_PARSERS.get((field.name, field.heading)):
        return special
    match field.kind:
        case Kind.MONEY:
            return _money_parser(10_000 if "万" in (unit or heading) else 1)
        case Kind.CHOICE:
            return question_parser(field.choices, heading) or (
                lambda raw: parse_choice_cell(field.choices, raw)
            )
        case Kind.YES_NO:
            return yes_no_parser(heading, field.name)
        case Kind.TEXT if field.heading in _LISTED_NAMES:
            return _parse_listed_name
        case Kind.TEXT if field.prose is not ProseKind.NO:
            return _parse_prose if field.prose is ProseKind.LINES else _parse_prose_line
    needs_content = field.kind is Kind.ITEMS and field.required  # an opinion is no mere number
    parser = _PARSERS.get(field.kind, _parse_text)
    if needs_content:
        parser = _parse_opinions if field.prose is ProseKind.LINES else _parse_matters
    if field.kind is Kind.NUMBER and field.name != "quantity":
        return _parse_head_count if field.of_people else _parse_count
    return parser


def are_people(raw: Any) -> bool:
    """Return whether a cell holds nothing but names of persons."""
    names = read_names(raw) if isinstance(raw, str) else ()
    return may_be_names([name.text for name in names])


def accepts_words(field: ImportField) -> bool:
    """Return whether the field has a special parser: 已完工 is a progress of 100."""
    return (field.name, field.heading) in _SPECIAL_PARSERS


def counts_items(field: ImportField) -> bool:
    """Return whether a list of items may be written in place of their number."""
    return _SPECIAL_PARSERS.get((field.name, field.heading)) is _parse_item_count


def _parse_text(raw: Any) -> ParsedCell:
    text = as_text(raw)
    return NOTHING if not text or text in EMPTY_MARKS or is_nothing(text) else ParsedCell(text)


def _parse_prose(raw: Any) -> ParsedCell:
    parsed = _parse_text(raw)
    return ParsedCell(as_written(raw)) if parsed.value and isinstance(raw, str) else parsed


def _parse_prose_line(raw: Any) -> ParsedCell:
    """A line break in such a cell only wraps it, and a one-line box could not show it."""
    parsed = _parse_prose(raw)
    if parsed.value and "\n" in parsed.value:
        return ParsedCell(" ".join(filter(None, map(str.strip, parsed.value.splitlines()))))
    return parsed


def _parse_listed_name(raw: Any) -> ParsedCell:
    return _parse_prose_line(numbered_items.without_number(raw) if isinstance(raw, str) else raw)


def says_nothing(raw: Any) -> bool:
    """Whether a cell is empty, a dash or a plain no."""
    return raw is None or _parse_text(raw) is NOTHING or parse_yes_no(as_text(raw)) is False


def says_none(text: str) -> bool:
    """Whether a text only says that there were no opinions or problems: 没有提意见."""
    return bool(_NO_FINDINGS.match(text.rstrip("。")))


def _parse_count(raw: Any) -> ParsedCell:
    """Parse a count; 一批 is acceptable for goods (书籍一批) but not here, for visitors."""
    if isinstance(raw, str) and _CROWD.fullmatch(remove_spaces(raw)):
        return ParsedCell(None, "not_a_number", as_text(raw))
    return _parse_number(raw)


def _parse_number(raw: Any) -> ParsedCell:
    if isinstance(raw, str) and "届" in raw:
        raw = _TERM.sub("", raw)  # 第十八届主席团第七次会议 is the seventh
    if isinstance(raw, str) and "第" in raw:
        raw = _YEAR_BEFORE.sub("", raw)  # 2024年第3次主席团会议
    if isinstance(raw, str) and (match := _YEAR_AND_SERIAL.fullmatch(remove_spaces(raw))):
        raw = match[1]  # 2025-3 is the third of that year
    amount = amounts.read(raw)
    if amount.value is None and isinstance(raw, str) and (match := _NTH.search(remove_spaces(raw))):
        amount = amounts.read_text(match[1])
    return _amount_to_cell(amount, amount.value, raw)


def _amount_to_cell(amount: amounts.Amount, value: Any, raw: Any) -> ParsedCell:
    if isinstance(raw, str) and remove_spaces(raw).lower() in _UNKNOWN:
        return NOTHING
    if value is None and isinstance(raw, str) and _NONE.fullmatch(remove_spaces(raw)):
        return ParsedCell(0)
    if value is None:
        return ParsedCell(None, "not_a_number", as_text(raw)) if amount.rest else NOTHING
    if amount.about:
        return ParsedCell(value, "approximate_number", as_text(raw))
    if amount.several:
        return ParsedCell(value, "several_numbers", as_text(raw))
    if isinstance(raw, str) and remove_spaces(raw) in EMPTY_MARKS:
        return NOTHING
    return ParsedCell(value, is_partial=bool(amount.rest) and is_qualified(amount.rest))


def _money_parser(scale: int) -> CellParser:
    def read(raw: Any) -> ParsedCell:
        amount = amounts.read(raw)
        own_unit = amount.myriad or amount.unit.startswith(("元", "块", "圆"))
        value = amount.value
        if value is not None and scale != 1 and not own_unit:
            value = amounts.plain(Decimal(value) * scale)
        return _amount_to_cell(amount, value, raw)

    return read


def _parse_progress(raw: Any) -> ParsedCell:
    """Parse a percentage. Words give 100 or nothing, and are kept if they are not just that."""
    if isinstance(raw, float) and 0 < raw <= 1:
        return ParsedCell(int(Decimal(repr(raw)) * 100))
    text = as_text(raw)
    if not text or is_nothing(text):
        return NOTHING
    if percent := _PERCENT.search(text):
        share, rest = int(float(percent[1])), _PERCENT.sub("", text)
        if share != _COMPLETE and len(rest) > MAX_PERCENT_LABEL:
            return ParsedCell(share, "", text)  # 50%（下湾未开工）
        return _progress_cell(share, rest)
    if tenths := _TENTHS.search(text):
        share = int(amounts.read_text(tenths[1]).value or 0) * 10
        return _progress_cell(share, _TENTHS.sub("", text))
    clauses = undated_clauses(text)
    of_work = [clause for clause in clauses if not _SETTLEMENT.fullmatch(clause)]
    if of_work and all(map(_ONLY_DONE.fullmatch, of_work)):
        return ParsedCell(_COMPLETE, "", "" if of_work == clauses else text)  # 9.20完工 is no 9.2%
    if says_only_unfinished("，".join(c for c in clauses if not _STAGE.fullmatch(c))):
        return ParsedCell(None, "", text)
    is_open = _UNFINISHED.search(text) or is_qualified(text)
    if _DONE.search(_STAGE.sub("", text)) and not is_open:
        return ParsedCell(_COMPLETE, is_partial=True)
    amount = amounts.read(raw)
    if amount.value is not None and not _DAY.search(text):
        return _progress_cell(amount.value, amount.rest)
    return ParsedCell(None, is_partial=True)


def _progress_cell(share: Any, rest: str) -> ParsedCell:
    """Beside 100 per cent other words may name a mere stage: 招标完成100%."""
    if share == _COMPLETE and is_qualified(rest):
        return ParsedCell(None, is_partial=True)  # 已完成年度投资的100%，尚未竣工
    is_plain = share != _COMPLETE or not rest or _ONLY_DONE.fullmatch(rest.strip("（）()，, "))
    return ParsedCell(int(share), is_partial=not is_plain)


def _parse_credit_hours(raw: Any) -> ParsedCell:
    """Parse hours. How many a day has is the office's decision, so 两天 stays in words."""
    text = as_text(raw)
    return ParsedCell(None, "", text) if _DAYS.search(text) else _parse_count(raw)


def _parse_levels(raw: Any) -> ParsedCell:
    codes = parse_congress_levels(as_text(raw))
    return ParsedCell(codes) if codes else ParsedCell(None, "unknown_word", as_text(raw))


def _parse_person(raw: Any) -> ParsedCell:
    text = as_text(raw) if not isinstance(raw, str) else raw
    names = read_names(text)
    if len(names) > 1:
        return ParsedCell(names)
    name = read_name(text)
    return ParsedCell(name) if name else NOTHING


def _parse_persons(raw: Any) -> ParsedCell:
    names = read_names(raw if isinstance(raw, str) else as_text(raw))
    return ParsedCell(names) if names else NOTHING


def _parse_village(raw: Any) -> ParsedCell:
    text = as_text(raw)
    return NOTHING if not text or is_nothing(text) else ParsedCell(normalize_village_name(text))


def _parse_villages(raw: Any) -> ParsedCell:
    parts = [part for part in re.split(r"[、,，;；/\s]+", as_text(raw)) if part]
    parts = [part for part in parts if part not in EMPTY_MARKS and not is_nothing(part)]
    return ParsedCell(tuple(normalize_village_name(part) for part in parts)) if parts else NOTHING


def _parse_item_count(raw: Any) -> ParsedCell:
    """Parse a number, or count the items written in its place: 1.清理河道；2.备足物资."""
    number = _parse_number(raw)
    if (
        not number.flaw
        or number.flaw == "approximate_number"
        or len(as_text(raw)) < MIN_SENTENCE_LENGTH
    ):
        return number
    return ParsedCell(len(numbered_items.split(as_text(raw))) or 1, "counted_items", as_text(raw))


def _parse_head_count(raw: Any) -> ParsedCell:
    """Parse a number or count names: 陈立新、王秀芳、周大明 is 3, and 高立民等21人 is 21."""
    if not are_people(raw):
        return _parse_count(raw)
    names = read_names(str(raw))
    if (others := names[-1].note).startswith("等"):
        return _parse_number(others.strip("等共") or raw)
    present = [name for name in names if not name.stayed_away]
    return ParsedCell(len(present), "counted_names", as_text(raw))


def _parse_items_or_count(raw: Any) -> ParsedCell:
    """Parse items; a bare number (4 under 决议决定) gives that many unnamed ones."""
    number = _ONLY_A_NUMBER.fullmatch(as_text(raw))
    if number is None:
        return _parse_items(raw)
    count = int(number[1])
    return ParsedCell(
        tuple(f"第{n}项，名称待补" for n in range(1, count + 1)), "without_names", str(count)
    )


def _parse_items(raw: Any) -> ParsedCell:
    parts = numbered_items.split(raw if isinstance(raw, str) else as_text(raw))
    return ParsedCell(parts) if parts and parts != ("0",) else NOTHING


def _parse_matters(raw: Any) -> ParsedCell:
    """Parse one matter per item, keeping a message that spans lines together."""
    parsed = _parse_items(raw)
    if parsed.value is None or len(parsed.value) == 1 or numbered_items.numbered(str(raw)):
        return parsed
    is_one_message = (
        _CONTINUATION.search(str(raw)) or min(map(len, parsed.value)) < MIN_SENTENCE_LENGTH
    )
    return ParsedCell((" ".join(str(raw).split()),)) if is_one_message else parsed


def _parse_opinions(raw: Any) -> ParsedCell:
    """Parse one opinion as it was written. Only numbered items may be several."""
    parsed = _parse_items(raw)
    if parsed.value is None or not isinstance(raw, str):
        return parsed
    is_list = len(parsed.value) > 1 and numbered_items.numbered(raw)
    return parsed if is_list else ParsedCell((as_written(raw),))


def _parse_elected(raw: Any) -> ParsedCell:
    parsed = _parse_items_or_count(raw)
    if parsed.value is None or parsed.flaw:
        return parsed
    return ParsedCell(elected_in(raw if isinstance(raw, str) else as_text(raw)) or None)


def _parse_unit(raw: Any) -> ParsedCell:
    """Parse a unit, dropping a route before it: 报县上（县农业农村局）."""
    match = _ROUTE_AND_UNIT.fullmatch(remove_spaces(as_text(raw)))
    return _parse_text(match[1] if match else raw)


def _parse_place(raw: Any) -> ParsedCell:
    text = remove_spaces(as_text(raw))
    return NOTHING if not text or is_nothing(text) else ParsedCell(text)


_PARSERS: dict[Kind, CellParser] = {
    Kind.TEXT: _parse_text,
    Kind.NUMBER: _parse_number,
    Kind.CHOICES: _parse_levels,
    Kind.ITEMS: _parse_items_or_count,
    Kind.PERSON: _parse_person,
    Kind.PERSONS: _parse_persons,
    Kind.NAMES: _parse_persons,
    Kind.VILLAGE: _parse_village,
    Kind.VILLAGES: _parse_villages,
    Kind.HOME: _parse_place,
    Kind.UNIT: _parse_unit,
    Kind.PHONE: parse_phone_cell,
    Kind.ID_NUMBER: parse_id_cell,
}


_SPECIAL_PARSERS: dict[tuple[str, str], CellParser] = {
    ("elected", "选举结果"): _parse_elected,
    ("number", "建议号"): parse_document_number,
    ("progress", "工程进度"): _parse_progress,
    ("credit_hours", "认定学时"): _parse_credit_hours,
    ("bank_last4", "银行卡后四位"): parse_last_four,
    ("opinions", "意见建议条数"): _parse_item_count,
    ("opinions", "审议意见条数"): _parse_item_count,
}
