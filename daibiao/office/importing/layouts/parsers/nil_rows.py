"""Find the rows that hold no record: "nothing to report", empty entries, offices among people."""

import re

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.lines import RowKind
from daibiao.records.catalogue import BY_CODE

MAX_ANSWER_LENGTH = 8
_OPINIONS = "opinions"
_NOBODY = re.compile(
    r"(?:当[天日]|全天)?(?:无|没有?)(?:人|群众|选民)?(?:来访|反映|到访|来人|来)[了者人]?"
)


_NOTHING_FOUND = re.compile(
    r"(?:[本当该][月周季期日天]度?|经[排摸核]?[查排]|[，,]|暂)*"
    r"(?:(?:无|没有|(?:未|没有?)(?:排查[出到]|发现|发生|收到|收集到|接到|受理|开展|组织|召开))"
    r"(?:新增|新的|任何|群众|代表)*(?:矛盾|纠纷|隐患|问题|意见|建议|来访|信访|事项|诉求|活动|培训|会议)*|零报告)。?"
)
_SUBJECTS = ("facts", "content", "problem", "title", "event__title")

_NAME = "person__name"
_AN_OFFICE = re.compile(
    r".{2,}(?:办公室|[党政综]办|值班室|传达室|主席团|委员会|政府|党委|人大|[村居]委会?|派出所|卫生院|中心|服务站|服务厅)"
    r"|.*(?:电话|热线|传真|邮箱|值班)"
)


def find_nil_returns(match: RegisterMatch, body: TableBody) -> dict[int, RowKind]:
    """Return the rows that say "nothing to report" (本月未排查出矛盾纠纷), each as a NOTE."""
    subjects = [match.columns[name] for name in _SUBJECTS if name in match.columns]
    if not subjects or match.matrix or BY_CODE[match.kind.code].is_roll:
        return {}
    texts = {cell for column in subjects for cell in body.column(column) if type(cell) is str}
    nil = set(filter(_NOTHING_FOUND.fullmatch, texts))
    people = [match.columns[name] for name in ("parties", "speaker") if name in match.columns]
    found = {}
    if nil:
        for at, row in body.data():
            cells = {str(row[c] or "") for c in (*subjects, *people) if c < len(row)} - {""}
            if cells & nil and all(map(is_nothing, cells - nil)):
                found[at] = RowKind.NOTE
    return found


def find_empty_entries(match: RegisterMatch, body: TableBody) -> dict[int, RowKind]:
    """Return the rows without a title that hold no record, each as a NOTE.

    They say that nobody came, or have a no in an unmapped yes/no column that is yes in every titled
    row.
    """
    title = match.columns.get(BY_CODE[match.kind.code].title, -1)
    if title < 0 or match.matrix or not body.empty(title):
        return {}
    named = {at: raw not in ("", None) for at, raw in body.cells(title)}
    without = [at for at, is_named in named.items() if not is_named]
    if not without or len(without) == len(named):
        return {}
    if match.kind.slug == _OPINIONS:
        no_visitors = [at for at in without if any(map(_nobody_came, body.rows[at]))]
        return dict.fromkeys(no_visitors, RowKind.NOTE)
    for heading in match.rest:
        answers = {at: _parse_yes(raw) for at, raw in body.cells(heading.column)}
        if all(answers[at] is is_named for at, is_named in named.items()):
            return dict.fromkeys(without, RowKind.NOTE)
    return {}


def _nobody_came(raw: object) -> bool:
    return isinstance(raw, str) and _NOBODY.fullmatch(raw.strip()) is not None


def _parse_yes(raw: object) -> bool | None:
    """Return whether a short answer is yes; None for an empty or long cell."""
    text = raw.strip() if isinstance(raw, str) else ""
    return parse_yes_no(text) is True if 0 < len(text) <= MAX_ANSWER_LENGTH else None


def find_office_rows(match: RegisterMatch, body: TableBody) -> dict[int, RowKind]:
    """Return the rows of a list of people that name an office: 镇人大办公室."""
    column = match.columns.get(_NAME, -1)
    if column < 0 or match.matrix:
        return {}
    names = {
        at: remove_spaces(raw) for at, raw in body.cells(column) if isinstance(raw, str) and raw
    }
    offices = [at for at, name in names.items() if _AN_OFFICE.fullmatch(name)]
    people = sum(map(may_be_a_name, names.values()))
    return dict.fromkeys(offices, RowKind.NOTE) if people > len(offices) else {}
