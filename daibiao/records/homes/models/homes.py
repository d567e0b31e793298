"""The register of deputies' homes (G04 代表之家登记).

The model is in `places`, because a home is the location of events.
"""

import re
from collections.abc import Sequence
from datetime import date

from daibiao.core.places.models import Home, HomeLevel, HomeState
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import Exclusion
from daibiao.core.registers.import_defaults import Basis, ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import (
    ChoiceEvidence,
    ColumnImportHints,
    RegisterImportHints,
    Stage,
)
from daibiao.core.registers.past_view import PastView, not_after
from daibiao.core.registers.register import Register
from daibiao.lib.typed_dates import Timing

# 通过, or the day on which it was
_PASSED = re.compile(
    r"[^：]*验收[^：]*：(?:已?(?:通过|合格|验收)|[是√]|20\d{2}[年./-]\d{1,2}(?:[月./-]|$))"
)

TOWN_HOME_NAME = re.compile(
    r"(?:[镇乡]|街道)(?:机关|(?:人民)?政府(?:机关)?|本?级)?“?(?:人大)?(?:代表)?(?:中心|之家|联络站)"
)
_VILLAGE_HOME_NAME = re.compile(r"(?:村|社区|嘎查|居委会|居民区)(?:人大)?(?:代表)?(?:之家|联络站)")


def _infer_name(line: ParsedLineView) -> str | None:
    village = "" if line.has("name") else line.text("village")
    return f"{village}代表之家" if village else None


def _infer_level(line: ParsedLineView) -> str | None:
    """Infer the level from the name (沙松箐村代表之家) or from an address in a village."""
    name = line.text("name")
    if line.has("level"):
        return None
    if TOWN_HOME_NAME.search(name):
        return HomeLevel.TOWNSHIP
    is_in_village = line.is_in_a_village("name") or line.is_in_a_village("address")
    return HomeLevel.VILLAGE if is_in_village or _VILLAGE_HOME_NAME.search(name) else None


def _infer_closing(line: ParsedLineView) -> str | None:
    is_closed = line.mentioned_choice(HomeState, "remark") == HomeState.CLOSED  # 2024年3月撤销
    return HomeState.CLOSED if is_closed else None


def _infer_state(line: ParsedLineView) -> str | None:
    opened = line.last_day("opened_on")
    return HomeState.BUILT if opened and opened <= line.until else None


def _assume_built(line: ParsedLineView) -> str | None:
    """A list of homes that has neither states nor days is likely one of those in use."""
    return None if line.has("state") or line.has("opened_on") else HomeState.BUILT


def _infer_acceptance(line: ParsedLineView) -> str | None:
    """县里验收：已通过 beside 正常使用."""
    in_use = line.value("state") == HomeState.BUILT
    passed = in_use and any(_PASSED.match(cell) for cell in line.unmapped_cells)
    return HomeState.ACCEPTED if passed else None


def _reopen_closed_later(homes: Sequence[Home], day: date) -> None:
    for home in homes:
        if home.closed_on and home.closed_on > day and home.state_before:
            home.state, home.closed_on = home.state_before, None


REGISTER = Register(
    code="G04",
    slug="homes",
    name="代表之家登记",
    page_name="代表之家",
    primary_fields=("name", "level", "village", "address", "opened_on", "state"),
    model=Home,
    title="name",
    listable_by_title=True,
    exclusions=(Exclusion("opened_on", "state", lambda state: state == HomeState.PLANNED),),
    begins_on="opened_on",
    past_view=PastView(
        begun_by=not_after("opened_on"), restore=_reopen_closed_later, dated=("state", "level")
    ),
    required_for_figures=("state",),
    columns=(
        Column(
            field="name",
            heading="代表之家名称",
            kind=Kind.HOME,
            aliases=("名称", "阵地名称"),
            required=True,
            example="东坡村代表之家",
            import_hints=ColumnImportHints(stored_as_text=True),
        ),
        Column(
            field="level",
            heading="类型",
            kind=Kind.CHOICE,
            choices=HomeLevel,
            aliases=("级别",),
            import_hints=ColumnImportHints(inference=ChoiceEvidence(classified_field="name")),
        ),
        Column(field="village", heading="所属村", kind=Kind.VILLAGE, aliases=("所在村",)),
        Column(
            field="address", heading="具体位置", aliases=("地址",), example="村党群服务中心一楼"
        ),
        Column(field="area", heading="面积", kind=Kind.NUMBER, aliases=("建筑面积",), unit="㎡"),
        Column(
            field="opened_on",
            heading="挂牌日期",
            kind=Kind.DATE,
            timing=Timing.EITHER,
            aliases=("建成时间", "挂牌时间"),
        ),
        Column(
            field="state",
            heading="建设情况",
            kind=Kind.CHOICE,
            choices=HomeState,
            aliases=("状态",),
            import_hints=ColumnImportHints(
                inference=ChoiceEvidence(
                    indicating_fields=("opened_on",), undated_values=(HomeState.PLANNED,)
                )
            ),
        ),
        Column(field="head", heading="负责人", kind=Kind.NAMES, aliases=("站长", "家长")),
        Column(field="liaison", heading="联络员", kind=Kind.NAMES),
        Column(field="phone", heading="电话", kind=Kind.PHONE, restricted=True),
        Column(
            field="parent",
            heading="隶属站点",
            kind=Kind.HOME,
            hidden_in_list=True,
            help="联络点填所属的联络站，联络站填所属的代表之家",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(
            field="introduction",
            heading="公开简介",
            hidden_in_list=True,
            help="显示在群众扫码看到的页面上",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        ignore_other_remarks=True,
        aliases=("代表之家台账", "阵地台账", "之家登记"),
        stage=Stage.PEOPLE_AND_PLACES,
        defaults=(
            ImportDefault("name", _infer_name, "没有写名称的，按所属村叫作某某村代表之家"),
            ImportDefault(
                "level", _infer_level, "没有写类型的，按名称和地址认定", basis=Basis.CELL
            ),
            ImportDefault(
                "state", _infer_closing, "备注写了撤销的，按已撤销登记", evidence=("remark",)
            ),
            ImportDefault(
                "state", _infer_state, "没有写建设情况的，按挂牌时间认定", basis=Basis.CELL
            ),
            ImportDefault("state", _assume_built, "表里没有建设情况和挂牌日期，各处按已建登记"),
            ImportDefault(
                "state",
                _infer_acceptance,
                "验收一栏写明通过的，按验收合格登记",
                replaces=HomeState.BUILT,
                basis=Basis.CELL,
            ),
        ),
    ),
)
