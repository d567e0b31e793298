"""How an import infers an opinion's missing values from the other cells of its row."""

import re
from datetime import date

from daibiao.core.registers.import_defaults import Basis, ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import ChoiceEvidence
from daibiao.core.registers.masking import ANONYMOUS
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.date_ranges import YearOnly
from daibiao.lib.date_tokens import DATE_CHARACTERS
from daibiao.lib.secrecy_wishes import asks_for_secrecy, fears_being_named, waives_secrecy
from daibiao.records.matters.models.opinion_choices import Channel, Result, Route, Told
from daibiao.records.matters.models.satisfaction import Satisfaction

# A correction of the row's day or village, or a reference to the suggestion that it became.
_BOOKKEEPING = re.compile(
    f"(?:日期|年份|时间)?(?:笔误|有误)|(?:应为|实为|更正为|实际(?:时间|日期)为?)[{DATE_CHARACTERS}]+"
    r"|系.{1,6}(?:村|社区)|见(?:代表)?建议第?\d+号"
)

ROUTE_EVIDENCE = ChoiceEvidence(
    indicating_fields=("unit", "result"),
    deciding_field="unit",
    decided_values=tuple((level, level) for level in ("county", "township", "village")),
)
RESULT_EVIDENCE = ChoiceEvidence(
    final_values=("answered", "closed", "cannot"),
    end_date_field="resulted_on",
    likeliest_final="closed",
    indicating_fields=("resulted_on", "told_on", "route", "satisfaction"),
    undated_values=("open",),
    deciding_field="route",
    decided_values=(
        ("petition", "referred"),
        ("suggestion", "referred"),
        ("topic", "referred"),
        ("on_spot", "answered"),
    ),
)


def _infer_feedback_date(line: ParsedLineView) -> date | None:
    """Return the year in which a rated opinion was fed back, if no column gives the day."""
    if line.has("told_on") or not line.value("satisfaction"):
        return None
    day = line.last_day("resulted_on") or line.last_day("received_on")
    return YearOnly.of(day.year) if day else None


def _infer_secrecy(line: ParsedLineView) -> bool | None:
    """Return True if a remark, the name's cell or the opinion itself asks not to be named."""
    remark = line.text("remark")
    if remark and (asks_for_secrecy(remark) or fears_being_named(remark)):
        return True
    beside_name = line.text("speaker").removeprefix(ANONYMOUS)  # in place of a name it is no wish
    if asks_for_secrecy(beside_name) or fears_being_named(line.text("content")):
        return True
    return None


def _infer_secrecy_from_unread_remark(line: ParsedLineView) -> bool | None:
    """Return True if a clause of the remark is not understood: it may ask for secrecy.

    No list has all the words for that wish, and a name that was shown cannot be taken back.
    """
    remark = line.text("remark")
    if is_nothing(remark) or waives_secrecy(remark):
        return None
    unread = line.unread_clauses("remark", (Channel, Route, Result, Told, Satisfaction))
    return None if all(map(_BOOKKEEPING.fullmatch, unread)) else True


def _infer_result(line: ParsedLineView) -> str | None:
    """Return a final result if the row has a result or feedback date but no result."""
    written = line.text("result")
    if line.value("result") or not (is_nothing(written) or not written):
        return None
    if not (line.value("resulted_on") or line.value("told_on")):
        return None
    return Result.ANSWERED if line.value("route") == Route.ON_SPOT else Result.CLOSED


def _infer_answered(line: ParsedLineView) -> str | None:
    """Return 当场答复 if that is the route: 把政策讲明白了 then describes the answer."""
    return Result.ANSWERED if line.value("route") == Route.ON_SPOT else None


def _infer_route(line: ParsedLineView) -> str | None:
    """Return the route that the unit cell implies, if the table has no route column.

    村委会 means the village. The cell may also name a route: 代表当场答复, 转为代表建议.
    """
    unit = line.text("unit")
    if line.has("route") or is_nothing(unit):
        return None
    if route := line.exact_choice(Route, "unit"):
        return route  # 报县里
    return line.level("unit") if unit and line.value("result") != Result.ANSWERED else None


def _infer_channel(line: ParsedLineView) -> str | None:
    """Return the channel named in the place cell: 走访时, or 接待日，双河口村代表之家."""
    if line.has("channel"):
        return None
    return line.exact_choice(Channel, "home") or line.mentioned_choice(Channel, "home")


IMPORT_DEFAULTS = (
    ImportDefault("secret", _infer_secrecy, "备注、姓名旁或内容里写了要保密的，按要求保密登记"),
    ImportDefault(
        "secret",
        _infer_secrecy_from_unread_remark,
        "备注里有程序读不懂的话，可能是要求保密，先按保密登记；不用保密的，请在那一条里取消",
        basis=Basis.CELL,
    ),
    ImportDefault("channel", _infer_channel, "没有写收集渠道的，按收集地点认定", basis=Basis.CELL),
    ImportDefault(
        "result", _infer_result, "写了办结或反馈时间、没有写结果的，按办结登记", basis=Basis.CELL
    ),
    ImportDefault(
        "told_on",
        _infer_feedback_date,
        "写了群众评价、没有反馈时间的，记为已反馈，日期不详",
        basis=Basis.CELL,
    ),
    ImportDefault("route", _infer_route, "没有写处理方式的，按办理单位认定", basis=Basis.CELL),
    ImportDefault(
        "result",
        _infer_answered,
        "写了当场答复的，按当场答复登记",
        replaces=Result.CANNOT,
        basis=Basis.CELL,
    ),
)
