"""What the heading of a list's column is linked to, or offered. It needs no database."""

import pytest

from daibiao.figures.subjects import SubjectKind
from daibiao.papers.reports.filling.lists.columns import columns_of
from daibiao.papers.reports.filling.lists.headings import HeadingReader, link_name
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import NOTHING, OPEN, SERIAL, TOWN
from daibiao.papers.reports.reader.setting import CountedYears


def reader_of(slug: str, title: str = "") -> HeadingReader:
    listed = listed_registers()[slug]
    return HeadingReader(listed, columns_of(listed), CountedYears(year=2025), title)


@pytest.mark.parametrize(
    ("slug", "headings", "link"),
    [
        ("deputies", "序号", SERIAL),
        ("deputies", "编号", SERIAL),
        ("deputies", "乡镇", TOWN),
        ("deputies", "备注", NOTHING),
        ("deputies", "基本情况 性别", "column:person__sex"),
        ("deputies", "性别 女", "tick:person__sex=女"),
        ("deputies", "配偶 姓名", OPEN),
        ("deputies", "特长", OPEN),
        ("deputies", "提出建议（件）", "figure:suggestions.received"),
        ("suggestions", "建议编号", "column:number"),
        ("suggestions", "案由（限二十字，不含标点）", OPEN),
        ("homes", "接待群众（人次）", "figure:reception.visitors"),
        ("homes", "接待群众（户）", OPEN),
        ("suggestions", "办理结果（打√） B", "tick:result_class=B类（正在解决）"),
        ("deputies", "人代会 出席", "figure:sessions.held"),
        ("deputies", "人代会 请假", OPEN),
        ("deputies", "出席人代会 出席次数", "figure:sessions.held"),
        ("deputies", "出席人代会 请假次数", OPEN),
        ("deputies", "闭会期间活动（次） 学习培训", "figure:training.sessions"),
        ("deputies", "提出建议（件） 附议", "column:cosponsored"),
        ("trainings", "参训人数 小计", "column:attended"),
        ("trainings", "参训人数 群众", "column:residents"),
        ("suggestions", "附议人数", "column:cosponsors__count"),
        ("suggestions", "提出时间 闭会期间", "tick:in_session=会下"),
        ("livelihood-projects", "票决情况 票决时间", "column:voted_on"),
        ("deputies", "是否向选民述职", "whether:figure:deputy_reports.reports"),
        ("deputies", "是否县级以上代表", "column:is_of_higher_congress"),
        ("receptions", "站（家）名称", "column:event__home"),
        ("receptions", "进站代表 姓名", "column:received_by"),
        ("receptions", "进站代表 人数", "column:received_by__count"),
    ],
)
def test_a_heading_is_linked_only_if_every_word_is_understood(
    slug: str, headings: str, link: str
) -> None:
    assert reader_of(slug).link(headings.split()) == link


def test_under_a_period_the_title_says_what_is_counted() -> None:
    reader = reader_of("homes", "2025年各代表之家接待群众人次统计表")
    assert reader.link(["第一季度"]) == "figure:reception.visitors@in=1-3"


@pytest.mark.parametrize(
    ("slug", "heading", "first"),
    [
        ("deputies", "本人出生年月日", "column:person__birth"),
        ("homes", "热情接待来访群众（人次）", "figure:reception.visitors"),
    ],
)
def test_the_likeliest_link_is_offered_first(slug: str, heading: str, first: str) -> None:
    assert reader_of(slug).offers([heading])[0] == first


@pytest.mark.parametrize(
    ("slug", "headings", "offers"),
    [("deputies", "人代会 请假", ["figure:attendance.leave"]), ("villages", "投保户数", [])],
)
def test_an_offer_has_a_word_of_its_own_heading(
    slug: str, headings: str, offers: list[str]
) -> None:
    assert reader_of(slug).offers(headings.split()) == offers


@pytest.mark.parametrize(
    ("link", "name"),
    [
        ("column:age", "年龄"),
        ("tick:person__sex=女", "性别为女的打√"),
        ("whether:tick:person__sex=女", "性别为女的写“是”"),
        ("figure:sessions.held", "参加人代会（次）"),
        ("whether:figure:training.sessions", "有参加培训的写“是”"),
        (SERIAL, "序号"),
        (OPEN, ""),
    ],
)
def test_what_a_link_is_called(link: str, name: str) -> None:
    assert link_name(link, reader_of("deputies").columns, SubjectKind.DEPUTY) == name
