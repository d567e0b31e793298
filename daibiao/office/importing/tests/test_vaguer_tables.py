"""A total, a general word or a schedule agrees with the record that says more."""

import pytest

from daibiao.office.importing.detect.guesses import ONLY_PLANNED, WERE_HELD
from daibiao.office.importing.layouts.tables.title_kinds import is_raised_in_session
from daibiao.office.importing.merge.questions import KEEP_RECORD, SAME_RECORD, TAKE_FILE
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.tests.clerk import Clerk, counts
from daibiao.ops.import_report import summary
from daibiao.records.activities.models import Training
from daibiao.records.homes.models import Reception
from daibiao.records.supervision.models import Inspection, LivelihoodProject

pytestmark = [pytest.mark.usefixtures("indexed_clerk"), pytest.mark.slow]
COURSE = "培训时间,培训类别,培训主题"
LAW = "2025-03-06,法律法规,代表法"
FOR_DEPUTIES = "2025年人大代表培训情况统计表"
FOR_ANYBODY = "2025年培训情况统计表"
TOUR = "2025-04-16,农村饮水安全"
HOME = "东坡村人大代表之家"


def load_training(clerk: Clerk, parts: str) -> None:
    clerk.load(clerk.file("学习培训登记簿", f"{COURSE},代表人数,群众人数", f"{LAW},{parts}"))


def load_total(clerk: Clerk, title: str, total: int, answer: str = "") -> ImportVerdict:
    file = clerk.file("统计", title, f"{COURSE},参训人数", f"{LAW},{total}")
    if title == FOR_ANYBODY:
        return clerk.load(file, answer=str(total))  # asked: are they all residents?
    return clerk.load(file, answer=answer)


def head_counts() -> tuple[int | None, int | None]:
    return Training.objects.values_list("deputies", "residents").get()


def test_the_command_lists_what_is_filled_in(clerk: Clerk) -> None:
    load_training(clerk, "46,")
    verdict = clerk.load(clerk.file("培训台账", f"{COURSE},群众人数", f"{LAW},12"))
    lines = [*summary(verdict, {})]
    assert lines[lines.index("给已有记录补充的内容：") + 1].endswith("参训群众：空 → 12")


@pytest.mark.parametrize("title", [FOR_DEPUTIES, FOR_ANYBODY])
@pytest.mark.parametrize(
    ("parts", "stored"), [("46,", (46, None)), ("16,30", (16, 30)), (",46", (None, 46))]
)
def test_a_total_that_equals_the_stored_counts_changes_nothing(
    clerk: Clerk, title: str, parts: str, stored: tuple[int | None, int | None]
) -> None:
    load_training(clerk, parts)
    assert counts(load_total(clerk, title, 46)) == {"same": 1}
    assert head_counts() == stored


@pytest.mark.parametrize(("answer", "stored"), [(KEEP_RECORD, (16, 30)), (TAKE_FILE, (16, 34))])
def test_another_total_is_asked_about(clerk: Clerk, answer: str, stored: tuple[int, int]) -> None:
    load_training(clerk, "16,30")
    assert counts(load_total(clerk, FOR_DEPUTIES, 50)) == {"doubtful": 1}
    load_total(clerk, FOR_DEPUTIES, 50, answer)
    assert head_counts() == stored


def test_another_total_is_not_added_beside_the_deputies(clerk: Clerk) -> None:
    load_training(clerk, "46,")
    assert counts(load_total(clerk, FOR_ANYBODY, 50)) == {"doubtful": 1}
    assert head_counts() == (46, None)


def load_deputies(clerk: Clerk, deputies: int) -> ImportVerdict:
    return clerk.load(clerk.file("培训台账", f"{COURSE},代表人数", f"{LAW},{deputies}"))


@pytest.mark.parametrize(("deputies", "residents"), [(16, 30), (46, 0), (50, 0)])
def test_deputies_are_taken_out_of_a_stored_total(
    clerk: Clerk, deputies: int, residents: int
) -> None:
    load_total(clerk, FOR_ANYBODY, 46)
    assert counts(load_deputies(clerk, deputies)) == {"changed": 1}
    assert counts(load_deputies(clerk, deputies)) == {"same": 1}
    assert head_counts() == (deputies, residents)


@pytest.mark.parametrize("order", [1, -1], ids=["total first", "deputies first"])
def test_deputies_are_taken_out_of_a_total_in_the_same_upload(clerk: Clerk, order: int) -> None:
    total = clerk.file("统计", FOR_ANYBODY, f"{COURSE},参训人数", f"{LAW},46")
    deputies = clerk.file("培训台账", f"{COURSE},代表人数", f"{LAW},16")
    files = [(file.name, file) for file in (total, deputies)][::order]
    for _ in range(2):
        clerk.load(total, answer="46", files=files)
        assert head_counts() == (16, 30)


def test_deputies_are_added_beside_stated_residents(clerk: Clerk) -> None:
    load_training(clerk, ",46")
    load_deputies(clerk, 16)
    assert head_counts() == (16, 46)


@pytest.mark.parametrize(
    ("title", "stored"), [(FOR_DEPUTIES, (38, None)), (FOR_ANYBODY, (None, 38))]
)
def test_the_title_says_whom_a_new_total_counts(
    clerk: Clerk, title: str, stored: tuple[int | None, int | None]
) -> None:
    load_total(clerk, title, 38)
    assert head_counts() == stored


@pytest.mark.parametrize(
    ("title", "in_session"),
    [
        ("代表建议目录 （含闭会期间）", None),
        ("五届三次会议代表建议目录（包括闭会期间提出的）", None),
        ("代表建议目录（含大会期间）", None),
        ("代表建议目录（不含闭会期间）", None),
        ("五届三次会议代表建议目录（不含闭会期间）", True),
        ("闭会期间代表建议目录（含办理情况）", False),
    ],
)
def test_what_a_title_includes_is_not_said_of_each_row(
    title: str, *, in_session: bool | None
) -> None:
    assert is_raised_in_session(title) is in_session


@pytest.mark.parametrize(
    ("cells", "stored"),
    [
        ("视察,定期检测水质", ("special", 3)),
        ("集中视察,2", ("tour", 2)),
        ("调研,1.检测水质；2.清洗水池；3.加装盖板；4.改造管网", ("study", 4)),
    ],
)
def test_only_a_stated_value_replaces_that_of_an_inspection(
    clerk: Clerk, cells: str, stored: tuple[str, int]
) -> None:
    header = "视察时间,视察内容,方式"
    clerk.load(clerk.file("视察调研登记簿", f"{header},意见建议条数", f"{TOUR},专题视察,3"))
    clerk.load(clerk.file("视察调研一览表", f"{header},意见建议", f"{TOUR},{cells}"), accept=True)
    assert Inspection.objects.values_list("kind", "opinions").get() == stored


def test_a_corrected_file_lowers_the_count_of_its_own_items(clerk: Clerk) -> None:
    for items in ("1.检测水质；2.清洗水池；3.加装盖板", "1.检测水质；2.清洗水池"):
        rows = ("视察时间,视察内容,方式,意见建议", f"{TOUR},视察,{items}")
        clerk.load(clerk.file("视察调研登记簿", *rows), accept=True)
    assert Inspection.objects.get().opinions == 2


@pytest.mark.parametrize("answer", [WERE_HELD, ONLY_PLANNED])
def test_a_schedule_names_those_on_duty(clerk: Clerk, answer: str) -> None:
    clerk.load(clerk.file("接待日登记", "日期,代表之家,到岗代表", f"2025-03-10,{HOME},李二梅"))
    rows = [f"2025-0{m}-10,{HOME},{name}" for m in (3, 4) for name in ("王春生", "李二梅")]
    file = clerk.file("轮值", "人大代表接待选民安排表", "接待日期,接待地点,接待代表", *rows)
    for _ in range(2):
        clerk.load(file, answer=answer)
        days = [(day.on_duty.count(), day.received_by.count()) for day in Reception.objects.all()]
        assert days == [(2, 1), (2, 0)]
    assert Reception.objects.all()[0].event.standing == "confirmed"


@pytest.mark.parametrize(
    ("header", "cells"), [("到岗代表", "王春生"), ("接待代表,接待人次", "王春生,5")]
)
def test_a_schedule_may_tell_who_came(clerk: Clerk, header: str, cells: str) -> None:
    rows = (f"接待日期,接待地点,{header}", f"2025-03-10,{HOME},{cells}")
    clerk.load(clerk.file("轮值", "人大代表接待选民安排表", *rows))
    assert Reception.objects.get().received_by.count() == 1


@pytest.mark.parametrize(
    ("old", "new", "stored"),
    [
        ("镇政府会议室,水利站", "镇政府,镇水利站", ("镇政府会议室", "水利站")),
        ("东坡村,柳溪镇财政所", "东坡村等,镇财政所", ("东坡村", "柳溪镇财政所")),
        ("镇政府,水利站", "镇政府会议室,县水利站", ("镇政府会议室", "县水利站")),
    ],
)
def test_a_shorter_name_agrees_with_the_stored_one(
    clerk: Clerk, old: str, new: str, stored: tuple[str, str]
) -> None:
    header = f"{COURSE},培训地点,授课人"
    clerk.load(clerk.file("学习培训登记簿", header, f"{LAW},{old}"))
    clerk.load(clerk.file("培训台账", header, f"{LAW},{new}"), answer=SAME_RECORD)
    assert Training.objects.values_list("event__place", "trainer").get() == stored


@pytest.mark.parametrize(
    ("written", "is_done"), [("预计2026年1月", False), ("计划11月", False), ("2025年8月", True)]
)
def test_an_expected_month_is_no_day_of_completion(
    clerk: Clerk, written: str, *, is_done: bool
) -> None:
    headings = "项目名称,票决日期,是否票决确定,完工时间"
    clerk.load(clerk.file("民生实事项目", headings, f"漫水桥改建,2025-01-22,是,{written}"))
    project = LivelihoodProject.objects.get()
    assert (project.completed_on is not None) is is_done
    assert (written in project.remark) is not is_done
