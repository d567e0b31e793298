"""Read voters from the workbooks that villages and provincial systems supply."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.papers.elections.import_tables import (
    DISTRICT,
    NONE_CHOSEN,
    ChosenColumns,
    Layout,
    ListContext,
    ListHeading,
    ListLine,
    parse_day_cell,
)
from daibiao.records.elections.models import Election, Voter
from daibiao.records.elections.voter_comparison import ListedVoter

LAYOUT = Layout(
    headings={
        "name": ListHeading(Kind.TEXT, ("姓名", "选民姓名", "名字")),
        "contest": ListHeading(Kind.NUMBER, DISTRICT),
        "number": ListHeading(Kind.NUMBER, ("选民号", "选民编号", "选民证号", "编号")),
        "sex": ListHeading(Kind.TEXT, ("性别",)),
        "birth": ListHeading(Kind.DATE, ("出生日期", "出生年月日", "出生年月", "生日")),
        "id_number": ListHeading(
            Kind.ID_NUMBER, ("身份证号", "身份证号码", "身份证", "公民身份号码", "证件号码")
        ),
        "village": ListHeading(
            Kind.VILLAGE, ("村", "所在村", "村别", "行政村", "村（社区）", "村居")
        ),
        "group": ListHeading(Kind.TEXT, ("组", "社", "村民小组", "村组", "小组")),
        "household_at": ListHeading(
            Kind.TEXT, ("户籍地址", "户籍所在地", "户口所在地", "家庭住址", "住址")
        ),
        "living_at": ListHeading(Kind.TEXT, ("现居住地", "现住址", "居住地")),
        "phone": ListHeading(Kind.PHONE, ("电话", "联系电话", "手机", "手机号", "手机号码")),
    },
    required=("name",),
    lists_people=True,
)
COMPARED_FIELDS = frozenset({"name", "contest", "id_number", "village"})
SEXES = {"男": "male", "女": "female"}
HARMLESS_FLAWS = frozenset({"check_digit", "spoiled_phone"})
ID_NUMBER_LENGTH = 18  # the current format, which holds the full date of birth


@dataclass(frozen=True)
class Problem:
    """A fault in a row of a voter list. If `is_harmless`, the row is still imported."""

    sheet: str
    line: int
    message: str
    is_harmless: bool = False


@dataclass
class VoterList:
    voters: list[Voter] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    lines: int = 0


def read_list(
    data: bytes, name: str, election: Election, chosen: ChosenColumns = NONE_CHOSEN
) -> VoterList:
    """Read voters from every sheet with a name column. Raises Refused."""
    context = ListContext(election)
    lines = LAYOUT.lines(data, name, chosen)
    voter_list, sound = VoterList(lines=len(lines)), []
    for line in lines:
        voter = Voter(election=context.election)
        problems = [
            Problem(line.sheet, line.number, *flaw) for flaw in _fill_voter(voter, line, context)
        ]
        voter_list.problems += problems
        if all(problem.is_harmless for problem in problems):
            sound.append((voter, line))
    by_number: dict[str, list[tuple[Voter, ListLine]]] = {}
    for voter, line in sound:
        by_number.setdefault(voter.id_number, []).append((voter, line))
    for voter, line in sound:
        if voter.id_number and (same := by_number[voter.id_number])[1:]:
            voter_list.problems.append(_duplicate(voter, line, same))
        else:
            voter_list.voters.append(voter)
    return voter_list


def _duplicate(voter: Voter, line: ListLine, same: list[tuple[Voter, ListLine]]) -> Problem:
    other, at = next(pair for pair in same if pair[0] is not voter)
    where = f"{at.sheet}第{at.number}行{other.contest}的{other.name}"
    return Problem(line.sheet, line.number, f"{voter.contest}的{voter.name}与{where}身份证号相同")


def read_earlier(data: bytes, name: str) -> list[ListedVoter]:
    """Read an earlier voter list for comparison only; nothing is stored. Raises Refused."""
    return [_read_listed_voter(line) for line in LAYOUT.lines(data, name) if not line.is_incomplete]


def _read_listed_voter(line: ListLine) -> ListedVoter:
    cells, _ = LAYOUT.values_of(line, COMPARED_FIELDS)
    number = str(cells["id_number"] or "")
    return ListedVoter(
        name=str(cells["name"] or "").replace(" ", ""),
        id_number=number,
        birth=parse_day_cell(line.raw.get("birth", "")) or _birth_from_id(number),
        district=int(cells["contest"]) if cells["contest"] else None,
        village=str(cells["village"] or ""),
    )


def _fill_voter(voter: Voter, line: ListLine, context: ListContext) -> Iterator[tuple[str, bool]]:
    """Set the row's values on the voter, yielding (message, is harmless) for each fault."""
    cells, flaws = LAYOUT.values_of(line)
    yield from ((message, flaw in HARMLESS_FLAWS) for flaw, message in flaws)
    voter.name = str(cells["name"] or "").replace(" ", "")
    if line.is_incomplete:
        yield line.doubt, False
    elif line.doubt:
        yield f"{voter.name}：{line.doubt}；确要列入的，请在表里去掉后再传", False
    for name in ("id_number", "group", "household_at", "living_at", "phone"):
        setattr(voter, name, str(cells[name] or ""))
    voter.number = int(cells["number"]) if cells["number"] else None
    voter.sex = SEXES.get(str(cells["sex"] or ""), "") or _sex_from_id(voter.id_number)
    yield from _fill_birth(voter, line.raw.get("birth", ""))
    yield from _fill_village_and_district(voter, cells, context)


def _fill_birth(voter: Voter, raw: Any) -> Iterator[tuple[str, bool]]:
    written, from_id = parse_day_cell(raw), _birth_from_id(voter.id_number)
    voter.birth = written or from_id
    if written and from_id and written != from_id:
        yield "出生日期与身份证号对不上", False
    elif raw not in ("", None) and written is None and from_id is None:
        yield "出生日期看不出是哪一天", False


def _birth_from_id(number: str) -> date | None:
    if len(number) != ID_NUMBER_LENGTH:
        return None
    try:
        return date(int(number[6:10]), int(number[10:12]), int(number[12:14]))
    except ValueError:
        return None


def _sex_from_id(number: str) -> str:
    if len(number) != ID_NUMBER_LENGTH:
        return ""
    return "male" if int(number[16]) % 2 else "female"


def _fill_village_and_district(
    voter: Voter, cells: Mapping[str, Any], context: ListContext
) -> Iterator[tuple[str, bool]]:
    village_name = str(cells["village"] or "")
    voter.village = context.villages.get(village_name)
    if village_name and voter.village is None:
        yield f"没有登记过“{village_name}”这个村", False
    contest = context.contest(cells["contest"], voter.village)
    if contest is not None:
        voter.contest = contest
    elif cells["contest"] is not None:
        yield f"这次选举没有第{cells['contest']}选区", False
    else:
        yield "看不出属于哪个选区，请加一栏“选区号”", False
