"""A form's list from its text to its rows and choices, as tables of cases on one small town."""

from collections.abc import Sequence

import pytest
from django.utils import timezone

from daibiao.core.people.models import Person, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.core.registers.author import NotAllowed
from daibiao.papers.reports.drafts.draft import Draft, DraftInset
from daibiao.papers.reports.drafts.list_rows import LIST_TOTAL, code_of_row, join_cells, split_cells
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.choices import (
    Change,
    ChoiceGone,
    ShownList,
    change_list,
    choose_register,
    confirm_rows,
    link_column,
    lists_of,
    open_place_at,
    set_condition,
    set_order,
)
from daibiao.papers.reports.filling.lists.reading import heading_reader, read_lists
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.rows import (
    WrittenList,
    typed_rows,
    with_own_rows,
    write_lists,
)
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    NOTHING,
    OPEN,
    SERIAL,
    ListSettings,
    dump_lists,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, recorded_town, town
from tests.support.builders import OPERATOR, an_account
from tests.support.editor_json import tree_of

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db
NAME, SEX, VILLAGE = (f"column:person__{name}" for name in ("name", "sex", "village"))
RECEIVED = "figure:suggestions.received"
ROSTER = "代表名册/序号|姓名|性别|家住|备注/_|_|_|_|/_|_|_|_|"
OFFERED = "优秀代表名单/序号|姓名|性别/_|_|_"
COUNTED = "履职表/姓名|提出建议件数/周林|_/郑兰|_/合计|_"
TYPED = "代表情况表/姓名|性别|家住/郑兰|_|_/周林|_|_"


def text_of(sketch: str) -> str:
    return sketch.replace("|", "\t").replace("/", "\n").replace("_", "__")


def rows_of(draft: Draft, first: int = 2) -> str:
    lines = (one.text.replace("\t", "|").replace("__", "_") for one in draft.paragraphs[first:])
    return "/".join(line.rstrip("|") for line in lines)


class Form:
    """A sketch that is read and filled as a form's file is. It has _ for a blank."""

    def __init__(
        self, scope: ReportScope, sketch: str, insets: Sequence[tuple[int, DraftInset]] = ()
    ) -> None:
        read = read_lists(plain_document(text_of(sketch), insets=insets), scope, OPERATOR)
        self.scope, self.lists = scope, [one.settings for one in read.found]
        self.draft = with_own_rows(as_written(read.document), read.found)
        self.write()

    def write(self, **changes: object) -> str:
        """Write the lists again, with these changes to the first, and return all rows."""
        if changes:
            self.lists[0] = self.lists[0].changed(**changes)
        self.draft, self.written = write_lists(self.draft, self.lists, self.scope)
        self.lists = [one.settings for one in self.written]
        return rows_of(self.draft)

    def type_into(self, row: int, column: int, words: str) -> None:
        at = row + 2
        cells = split_cells(self.draft.paragraphs[at])
        cells[column] = (words,)
        self.draft = self.draft.spliced(at, at + 1, [join_cells(cells)])

    @property
    def first(self) -> WrittenList:
        return self.written[0]

    def shown(self) -> ShownList:
        return ShownList(0, self.first, OPERATOR)

    def stored(self) -> Report:
        return Report.objects.create(
            township=self.scope.town,
            name="县里的表",
            year=2025,
            first=YEAR.first,
            last=YEAR.last,
            edited_at=timezone.now(),
            document=tree_of(self.draft),
            lists=dump_lists(self.lists),
        )


@pytest.fixture
def scope(town: Township) -> ReportScope:
    return ReportScope(town, YEAR)


def found_in(scope: ReportScope, sketch: str) -> list[ListSettings]:
    return [
        one.settings for one in read_lists(plain_document(text_of(sketch)), scope, OPERATOR).found
    ]


@pytest.mark.parametrize(
    ("sketch", "register", "links", "name_column"),
    [
        (ROSTER, "deputies", (SERIAL, NAME, SEX, OPEN, NOTHING), None),
        ("情况表/姓名|性别|姓名/_|_|_", "deputies", (NAME, SEX, OPEN), None),
        ("代表名册/姓名|甲项|乙项/_|_|/_|_|", "deputies", (NAME, OPEN, NOTHING), None),
        ("建议汇总表/案由|甲项/_|_", "suggestions", ("column:title", OPEN), None),
        (
            "代表名册/序号|性别|民族/_|_|_",
            "deputies",
            (SERIAL, SEX, "column:person__ethnicity"),
            None,
        ),
        (TYPED, "deputies", (NOTHING, SEX, OPEN), 0),
        ("情况表/序号|姓名|性别/1|周林|_/2|钱七|_", "deputies", (SERIAL, NOTHING, SEX), 1),
        ("情况表/村名|甲项/柳湾村|_/上堡村|_", "villages", (NOTHING, OPEN), 0),
    ],
)
def test_a_list_gets_its_register_and_links(
    scope: ReportScope, sketch: str, register: str, links: tuple[str, ...], name_column: int | None
) -> None:
    (found,) = found_in(scope, sketch)
    assert (found.register_slug, found.links, found.name_column) == (register, links, name_column)


@pytest.mark.parametrize(
    "sketch",
    [
        "情况表/甲项|乙项/_|_/_|_",
        "情况表/性别|甲项/_|_/_|_",
        "情况表/性别|民族/_|_",  # a town's one row
        "情况表/姓名|性别/周林|_/钱七|_/孙八|_",
        "情况表/姓名|性别/周林|_/周林|_",
        "情况表/姓名|性别|提出建议件数/周林|_|2/吴梅|_|1",  # its counts are checked instead
    ],
)
def test_a_table_that_lists_no_records(scope: ReportScope, sketch: str) -> None:
    assert found_in(scope, sketch) == []


def test_a_county_and_a_deputy_list_no_deputies(town: Township) -> None:
    assert found_in(ReportScope(town.county, YEAR), ROSTER) == []
    assert found_in(of_deputy(town, "周林"), ROSTER) == []


@pytest.mark.parametrize(
    ("title", "conditions", "unread"),
    [
        ("云川县青山镇女代表名册", {"level": ("township",), "sex": ("female",)}, ""),
        ("优秀代表名单", {"level": ("township",)}, "优秀"),
    ],
)
def test_the_title_chooses_the_rows(
    scope: ReportScope, title: str, conditions: dict[str, tuple[str, ...]], unread: str
) -> None:
    (found,) = found_in(scope, f"{title}/姓名|性别/_|_/_|_")
    assert (found.conditions, found.unread, found.is_settled) == (conditions, unread, not unread)
    assert found.spare_rows == 2


@pytest.mark.parametrize(
    ("period", "unread"),
    [("", ""), ("2025年", ""), ("今年", ""), ("2024年", "2024年"), ("上半年", "上半年")],
)
def test_a_list_of_another_period_than_its_form_is_only_offered(
    scope: ReportScope, period: str, unread: str
) -> None:
    above = "工作统计表/项目|数量/视察|2"
    (found,) = found_in(scope, f"{above}/二、{period}代表建议一览表/建议标题|领衔代表/_|_/_|_")
    assert (found.unread, found.is_settled) == (unread, not unread)
    assert len(found_in(scope, f"{above}/二、{period}{COUNTED}")) == (0 if unread else 1)


def test_a_list_leaves_a_finished_table_with_its_header_alone(scope: ReportScope) -> None:
    finished = "姓名|性别|提出建议件数/周林|男|17/郑兰|女|18"
    form = Form(scope, f"履职表/{finished}/二、续报/姓名|性别|提出建议件数/周林|_|_/郑兰|_|_")
    above, _, own = rows_of(form.draft, 1).partition("/二、续报/")
    assert above == finished
    assert "_" not in own
    assert form.first.rows == [6, 7]
    (page,) = form.lists[0].pages_in(form.draft.spliced(1, 4, []))
    assert [*page.rows] == [3, 4]
    assert form.lists[0].pages_in(form.draft.spliced(5, 8, [])) == []


@pytest.mark.parametrize("sketch", [ROSTER, TYPED])
def test_a_list_leaves_a_table_alone_that_was_pasted_above_it(
    scope: ReportScope, sketch: str
) -> None:
    form = Form(scope, sketch)
    title, header, *_ = form.draft.paragraphs
    pasted = form.draft.spliced(0, 0, [title, header, join_cells([("1",), ("去年的",)])])
    assert [page.header for page in form.lists[0].pages_in(pasted)] == [4]


def test_the_rest_of_a_form_keeps_its_offsets_and_pictures(scope: ReportScope) -> None:
    text = text_of(f"{TYPED}/填表人：_")
    first, last = text.index("郑兰"), text.index("\n填表人")
    held = tuple((at, DraftInset("picture")) for at in (first - 1, first, last, last + 1))
    read = read_lists(plain_document(text, insets=held), scope, OPERATOR).document.draft
    assert (read.text[:first], read.text[last:]) == (text[:first], text[last:])
    assert read.text[first:last].split("\n") == [" " * 8] * 2
    assert read.insets == (held[0], held[-1])


@pytest.mark.parametrize(
    ("sketch", "rows"),
    [
        (ROSTER, "1|周林|男|_/2|吴梅|女/3|郑兰|女"),
        (OFFERED, "|_"),
        (TYPED, "郑兰|女|_/周林|男"),
        ("情况表/姓名|性别/周林|_/钱七|_", "周林|男/钱七|_"),
        ("情况表/姓名|性别|民族/钱七|_|_/周林|_|_", "钱七|_/周林|男"),
        ("情况表/姓名|性别/周林|不详/吴梅|_", "周林|不详/吴梅|_"),
        ("情况表/序号|姓名|性别/1|周林|_/2|_|_/_|_|_", "1|周林|男/2"),
        ("代表名册/姓名|性别/_|_/合计|_", "周林|男/吴梅|女/郑兰|女/合计"),
        ("代表名册/姓名|男|女/_|_|_/合计|_|_", "周林|√/吴梅||√/郑兰||√/合计|1|2"),
        ("履职表/姓名|提出建议件数/周林|_/郑兰|_/合计|_", "周林|2/郑兰|1/合计|3"),
        ("履职表/姓名|提出建议件数/周林|_/钱七|_/合计|_", "周林|2/钱七|_/合计"),
        ("履职表/姓名|提出建议件数/周林|_/合计|见附表", "周林|2/合计|见附表"),
        ("情况表/姓名|年龄/周林|_/吴梅|_/合计|_", "周林|50/吴梅|43/合计"),
    ],
)
def test_the_rows_of_a_form(scope: ReportScope, sketch: str, rows: str) -> None:
    form = Form(scope, sketch)
    draft = form.draft
    assert rows_of(draft) == rows
    form.write()
    assert form.draft == draft


def test_two_lists_with_the_same_headings_each_get_their_rows(scope: ReportScope) -> None:
    form = Form(scope, "甲表/姓名|性别/周林|_/乙表/姓名|性别/吴梅|_/郑兰|_")
    assert rows_of(form.draft) == "周林|男/乙表/姓名|性别/吴梅|女/郑兰|女"
    assert [one.rows for one in form.written] == [[2], [5, 6]]


def test_a_list_whose_headings_are_deleted_is_not_written(scope: ReportScope) -> None:
    form = Form(scope, ROSTER)
    bare = form.draft.spliced(1, 5, ())
    assert write_lists(bare, form.lists, scope) == (bare, [])


def test_a_merged_cell_is_merged_in_every_row(scope: ReportScope) -> None:
    sketch = "代表名册/姓名|性别||民族/_|_||_"
    held = [(text_of(sketch).rindex("\t"), DraftInset(joins="left"))]
    form = Form(scope, sketch, held)
    assert form.first.settings.merged == (2,)
    assert [inset.joins for _, inset in form.draft.insets] == ["left"] * 3


@pytest.mark.parametrize(
    ("sketch", "added", "not_found"),
    [
        (ROSTER, 1, {}),
        (f"{OFFERED}/_|_|_", 0, {}),
        ("情况表/序号|姓名|性别/1|周林|_/2|钱七|_/3|_|_", 0, {1: "钱七"}),
    ],
)
def test_added_rows_and_unknown_names(
    scope: ReportScope, sketch: str, added: int, not_found: dict[int, str]
) -> None:
    written = Form(scope, sketch).first
    assert (written.added_rows, written.not_found) == (added, not_found)


def test_what_was_typed_deleted_or_added_outlasts_a_change_of_the_records(
    scope: ReportScope,
) -> None:
    form = Form(scope, ROSTER)
    assert typed_rows(form.draft) == set()
    form.type_into(1, 4, "请假")
    assert typed_rows(form.draft) == {code_of_row(form.draft.paragraphs[3])}
    added = join_cells([("9",), ("钱七",), ("__",), ("__",)])
    form.draft = form.draft.spliced(5, 5, [added]).spliced(2, 3, ())
    Person.objects.filter(name="吴梅").update(name="吴雪梅")
    assert form.write() == "1|吴雪梅|女|_|请假/2|郑兰|女/9|钱七|_|_"
    assert form.shown().deleted_rows == 1
    assert form.write(listed=(), digest="").startswith("1|周林|男|_/2|吴雪梅|女||请假/")


def test_an_emptied_cell_stays_empty_until_the_records_change(scope: ReportScope) -> None:
    form = Form(scope, ROSTER)
    form.type_into(2, 2, "")
    assert form.write().endswith("3|郑兰")


def test_a_column_by_hand_has_blanks_and_then_a_sum(scope: ReportScope) -> None:
    form = Form(scope, "履职表/姓名|栽树棵数/周林|_/郑兰|_/合计|_")
    assert form.write(links=(NOTHING, BY_HAND)) == "周林|_/郑兰|_/合计|_"
    form.type_into(0, 1, "1.5")
    assert form.write(digest="") == "周林|1.5/郑兰|_/合计|_"
    form.type_into(1, 1, "2")
    assert form.write() == "周林|1.5/郑兰|2/合计|3.5"
    assert form.draft.chips[-1].chip.code == COLUMN_SUM


def test_a_sum_of_counts_is_the_lists_own(scope: ReportScope) -> None:
    assert Form(scope, COUNTED).draft.chips[-1].chip.code == LIST_TOTAL


@pytest.mark.parametrize(
    "sketch",
    [
        "情况表/姓名|性别/周林|_/郑兰|_",
        COUNTED,
    ],
)
def test_a_column_that_is_now_by_hand_loses_what_its_link_wrote(
    scope: ReportScope, sketch: str
) -> None:
    assert Form(scope, sketch).write(links=(NOTHING, BY_HAND)).startswith("周林|_/郑兰|_")


def test_a_page_shows_each_column_with_its_link_or_its_offers(scope: ReportScope) -> None:
    shown = Form(scope, "代表名册/姓名|出生年月|哪个所在村/_|_|_").shown()
    name, birth, village = shown.columns
    assert (name.index, name.heading, name.link, name.name) == (0, "姓名", NAME, "姓名")
    assert (name.notice, birth.notice) == ("", "1行空着：台账里没有登记")
    assert (village.index, village.heading, village.link, village.name) == (
        2,
        "哪个所在村",
        OPEN,
        "",
    )
    offer = next(one for one in village.offers if one.link == VILLAGE)
    assert ("村" in offer.name, offer.samples) == (True, ("柳湾村", "上堡村"))


def test_a_page_shows_no_column_of_typed_names_and_the_rows_that_are_offered(
    scope: ReportScope,
) -> None:
    typed, offered = Form(scope, TYPED).shown(), Form(scope, OFFERED).shown()
    assert [one.heading for one in typed.columns] == ["性别", "家住"]
    assert (typed.is_typed, len(typed.records), typed.deleted_rows) == (True, 2, 0)
    assert (offered.is_typed, len(offered.records), offered.deleted_rows) == (False, 3, 0)
    assert offered.columns[0].notice == ""


def test_a_page_offers_the_conditions_that_are_not_yet_taken(scope: ReportScope) -> None:
    shown = Form(scope, "女代表名册/姓名|性别/_|_").shown()
    assert shown.conditions == [("level=township", "镇级"), ("sex=female", "性别：女")]
    groups = dict(shown.condition_choices)
    assert groups["性别"] == [("sex=male", "男")]
    assert ["上堡村", "柳湾村"] in ([label for _, label in one] for one in groups.values())
    assert all(groups.values())


@pytest.mark.parametrize(("order", "name"), [("", "选区"), (SEX, "性别"), ("column:age", "年龄")])
def test_a_page_names_the_order(scope: ReportScope, order: str, name: str) -> None:
    form = Form(scope, ROSTER)
    form.write(order=order)
    assert form.shown().order_choices == [("", "选区"), (NAME, "姓名"), (SEX, "性别")]
    assert form.shown().order_name == name


def test_only_rows_that_have_counts_are_offered_them(scope: ReportScope) -> None:
    deputies = dict(Form(scope, ROSTER).shown().link_choices)
    assert RECEIVED in dict(deputies["每一行各自的数"])
    assert dict(deputies["符合的打√"])["tick:person__sex=女"] == "性别为女的打√"
    assert dict(deputies["其他"])[BY_HAND] == "各行自己填"
    assert "每一行各自的数" not in dict(
        Form(scope, "建议汇总表/案由|甲项/_|_").shown().link_choices
    )


SETTINGS = ListSettings(
    header="",
    headings=(("案由",), ("性别",)),
    register_slug="deputies",
    links=(OPEN, SEX),
    chosen=(1,),
    conditions={"sex": ("male",)},
    order=SEX,
    is_settled=False,
    unread="优秀",
    listed=("list.r1",),
)


def changed(scope: ReportScope, change: Change, settings: ListSettings) -> ListSettings:
    reader = heading_reader(listed_registers()[settings.register_slug], scope, OPERATOR, "")
    return change(settings, reader, scope)


@pytest.mark.parametrize(
    ("change", "fields"),
    [
        (link_column(0, NAME), {"links": (NAME, SEX), "chosen": (0, 1)}),
        (link_column(1, RECEIVED), {"links": (OPEN, RECEIVED)}),
        (
            set_condition("sex=female", is_wanted=True),
            {"conditions": {"sex": ("male", "female")}, "listed": ()},
        ),
        (set_condition("sex=male", is_wanted=True), {"listed": ()}),
        (set_condition("sex=male", is_wanted=False), {"conditions": {}, "listed": ()}),
        (set_condition("person__village=撤销村", is_wanted=False), {"listed": ()}),
        (set_order(RECEIVED, is_descending=True), {"order": RECEIVED, "is_descending": True}),
        (set_order("", is_descending=False), {"order": ""}),
        (confirm_rows, {"is_settled": True, "unread": "", "listed": ()}),
        (
            choose_register("suggestions", OPERATOR),
            {"register_slug": "suggestions", "links": ("column:title", OPEN), "chosen": ()}
            | {"conditions": {}, "order": "", "listed": (), "is_settled": True, "unread": ""},
        ),
    ],
)
def test_a_choice_changes_only_its_own_settings(
    scope: ReportScope, change: Change, fields: dict[str, object]
) -> None:
    assert changed(scope, change, SETTINGS) == SETTINGS.changed(**fields)


def test_rows_that_cannot_be_the_deputys_own_are_only_offered(town: Township) -> None:
    settings = changed(of_deputy(town, "周林"), choose_register("villages", OPERATOR), SETTINGS)
    assert (settings.is_settled, "周林" in settings.unread) == (False, True)


@pytest.mark.parametrize(
    ("change", "fields"),
    [
        (link_column(2, NAME), {}),
        (link_column(-1, NAME), {}),
        (link_column(0, NAME), {"name_column": 0}),
        (link_column(0, "column:person__id_number"), {}),
        (link_column(0, "figure:no.such"), {}),
        (link_column(0, "figure:homes.built"), {}),
        (link_column(0, RECEIVED), {"register_slug": "suggestions"}),
        (set_condition("sex=other", is_wanted=True), {}),
        (set_condition("sex=male", is_wanted=False), {"name_column": 0}),
        (set_order(SERIAL, is_descending=False), {}),
        (set_order("column:person__id_number", is_descending=False), {}),
        (choose_register("no-such", OPERATOR), {}),
        (choose_register("suggestions", OPERATOR), {"name_column": 0}),
    ],
)
def test_a_choice_that_was_not_offered_is_refused(
    scope: ReportScope, change: Change, fields: dict[str, object]
) -> None:
    with pytest.raises(ChoiceGone, match="没有改动"):
        changed(scope, change, SETTINGS.changed(**fields))


def test_a_change_is_stored_with_its_rows(scope: ReportScope) -> None:
    report = Form(scope, f"{OFFERED}/{ROSTER.replace('序号|', '序列|')}").stored()
    change_list(report=report, version=1, index=1, change=link_column(3, VILLAGE), by=OPERATOR)
    report.refresh_from_db()
    assert (
        rows_of(draft_of_report(report), 5) == "1|周林|男|柳湾村/2|吴梅|女|柳湾村/3|郑兰|女|上堡村"
    )
    shown = lists_of(report, OPERATOR)
    assert [(one.index, one.settings.chosen) for one in shown] == [(0, ()), (1, (3,))]


def test_a_change_needs_a_writer_the_current_version_and_its_list(scope: ReportScope) -> None:
    asked = {"report": Form(scope, OFFERED).stored(), "change": confirm_rows}
    with pytest.raises(NotAllowed):
        change_list(version=1, index=0, by=author_of(an_account(Role.COUNTY, scope.town)), **asked)
    with pytest.raises(DraftConflict):
        change_list(version=2, index=0, by=OPERATOR, **asked)
    with pytest.raises(ChoiceGone):
        change_list(version=1, index=1, by=OPERATOR, **asked)


@pytest.mark.parametrize(
    ("sketch", "words", "place"),
    [
        (ROSTER, "__", (0, "家住")),
        (ROSTER, "周林", (None, None)),
        (ROSTER, "家住", (None, None)),
        (OFFERED, "__", (0, None)),
    ],
)
def test_what_a_blank_in_a_list_stands_for(
    scope: ReportScope, sketch: str, words: str, place: tuple[int | None, str | None]
) -> None:
    form = Form(scope, sketch)
    shown, column = open_place_at(form.stored(), form.draft.text.index(words), OPERATOR)
    assert (shown and shown.index, column and column.heading) == place
