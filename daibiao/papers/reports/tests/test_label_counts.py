"""What a label counts in a clause, and what a paragraph's scope makes of that."""

import pytest

from daibiao.figures.codes import figure_of
from daibiao.figures.label_classifier import load_model
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subperiods import THIS_YEAR
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.label_counts import (
    BlankContext,
    change_code,
    links_of_label,
    share_code_in,
)
from daibiao.papers.reports.scopes.paragraph_scope import ParagraphScope, whole_period_code

OWN = "query.deputies@level=township"
WOMEN = f"{OWN}@sex=female"
ON_TOPIC = "suggestions.received@topic="
ROADS = "query.suggestions@topic=roads"
SHARE = "@against=share_of."
YEAR = Period.year(2026)
SESSION, DEPUTY = Subject(SubjectKind.SESSION, 7), Subject(SubjectKind.DEPUTY, 3)


@pytest.mark.parametrize(
    ("label", "clause", "earlier", "code"),
    [
        ("reception.days", "接待日", "", "reception.days"),
        ("suggestions.received", "收到建议", "", "suggestions.received"),
        ("none", "修路", "", ""),
        ("deputies.township", "市级人大代表", "", "deputies.city"),
        ("deputies.persons", "县代表", "", "deputies.county"),
        ("deputies.persons", "市、县代表", "", "query.deputies@level=city,county"),
        ("deputies.quota", "县代表名额", "", "deputies.quota"),
        ("deputies.women", "妇女", "", WOMEN),
        ("deputies.women", "妇女", "deputies.persons", "query.deputies@sex=female"),
        (
            "deputies.men",
            "男",
            "deputies.county deputies.persons",
            "query.deputies@level=county@sex=male",
        ),
        ("deputies.by_education", "大专以上", "", f"{OWN}@education=bachelor,college,graduate"),
        ("deputies.by_education", "初中及以下", "", f"{OWN}@education=junior,primary"),
        ("deputies.by_education", "大学专科", "", f"{OWN}@education=college"),
        ("deputies.by_education", "有学历的", "", ""),
        ("deputies.by_age", "36至55岁的", "", f"{OWN}@age=36-55"),
        ("deputies.by_category", "村干部", "", f"{OWN}@category=villagecadre"),
        ("suggestions.by_field", "交通方面", "", f"{ON_TOPIC}roads"),
        ("suggestions.by_field", "交通、水利方面", "", f"{ON_TOPIC}roads+{ON_TOPIC}water"),
        ("suggestions.by_field", "文教方面", "", f"{ON_TOPIC}culture+{ON_TOPIC}education"),
        ("suggestions.by_field", "其他方面", f"{ON_TOPIC}roads", f"{ON_TOPIC}except.roads"),
        ("suggestions.by_field", "其他方面", "", f"{ON_TOPIC}other"),
        ("suggestions.by_field", "这方面", "", ""),
        ("opinions.by_field", "饮水类", f"{ON_TOPIC}roads", "opinions.received@topic=water"),
        ("suggestions.class_a", "已解决", "suggestions.received", "suggestions.class_a"),
        (
            "deputies.dual",
            "同时担任县、镇两级代表",
            "",
            "query.deputies@level=county@also=township",
        ),
        ("deputies.dual", "身兼两级代表", "", "deputies.dual"),
        ("sessions.elected", "选出副镇长", "", "query.elected@post=vice_mayor"),
        ("sessions.elected", "选出人大主席、镇长", "", "query.elected@post=chair,mayor"),
        ("sessions.elected", "选出国家机关工作人员", "", "sessions.elected"),
        ("villages.total", "辖 行政村", "", "villages.administrative"),
        ("villages.total", " 社区", "", "villages.communities"),
        ("villages.total", " 村（社区）", "", "villages.total"),
        ("inspections.all", "视察调研", "", "inspections.tours+inspections.studies"),
        ("inspections.all", "视察、调研、检查", "", "query.inspections"),
        ("appraisals.issued", "发放测评表", "deputy_reports.deputies", "deputy_reports.voters"),
        ("appraisals.issued", "发放测评表", "appraisals.units", "appraisals.issued"),
    ],
)
def test_the_first_count_of_a_label(label: str, clause: str, earlier: str, code: str) -> None:
    links = links_of_label(label, BlankContext(clause, "件", earlier.split()))
    assert "".join(link.operands[0].key for link in links[:1]) == code


def test_a_count_of_villages_also_offers_the_one_without_communities() -> None:
    links = links_of_label("villages.total", BlankContext("辖 村", "个", []))
    offered = [link.operands[0].key for link in links]
    assert offered == ["villages.total", "villages.administrative"]


@pytest.mark.parametrize(
    ("part", "stated", "whole"),
    [
        (WOMEN, "", OWN),
        ("suggestions.key", "homes.built suggestions.in_session", "suggestions.in_session"),
        ("opinions.closed@in=1-6", "", "opinions.received@in=1-6"),
        ("elections.women", "", "elections.elected"),
        ("homes.coverage", "", ""),
    ],
)
def test_the_whole_of_a_share(part: str, stated: str, whole: str) -> None:
    assert share_code_in(part, stated.split()) == (whole and f"{part}{SHARE}{whole}")


@pytest.mark.parametrize(
    ("clause", "unit", "way"),
    [("比上年减少", "件", "fewer"), ("同比增长", "%", "growth"), ("比第三季度减少", "件", "")],
)
def test_the_way_of_a_change(clause: str, unit: str, way: str) -> None:
    assert change_code("reception.days", clause, unit).partition("@against=")[2] == way


@pytest.mark.parametrize(
    ("subject", "months", "code", "narrowed"),
    [
        (None, "1-6", "reception.days", "reception.days@in=1-6"),
        (None, "1-6", "homes.built", "homes.built"),
        (None, "4-6", ROADS, "query.suggestions@received_on=2026-04-01~2026-06-30@topic=roads"),
        (
            None,
            "1-6",
            "inspections.tours+inspections.studies",
            "inspections.tours@in=1-6+inspections.studies@in=1-6",
        ),
        (
            None,
            "1-6",
            f"opinions.on_spot{SHARE}opinions.received",
            f"opinions.on_spot@in=1-6{SHARE}opinions.received@in=1-6",
        ),
        (None, THIS_YEAR, ROADS, "query.suggestions@received_on=2026-01-01~2026-12-31@topic=roads"),
        (SESSION, "", ROADS, f"{ROADS}@of=session.7"),
        (SESSION, "", WOMEN, WOMEN),
        (DEPUTY, "7-12", "opinions.received", "opinions.received@in=7-12@of=deputy.3"),
        (DEPUTY, "", "presidium.topics", ""),
    ],
)
def test_a_paragraph_narrows_a_code_and_the_whole_comes_back(
    subject: Subject | None, months: str, code: str, narrowed: str
) -> None:
    assert ParagraphScope(subject, months).narrow(code, YEAR) == narrowed
    assert whole_period_code(narrowed or code, YEAR) == code


def test_every_label_that_is_not_worked_out_counts_something() -> None:
    blank = BlankContext("35岁以下大专文化的农民，交通方面", "件", ["suggestions.key"])
    links = {label: links_of_label(label, blank) for label in load_model().labels}
    assert {label for label, own in links.items() if not own} == {"none", "plan", "share", "change"}
    operands = (one for own in links.values() for link in own for one in link.operands)
    assert all(figure_of(one.key) for one in operands)


def test_days_that_she_chose_stay_in_a_paragraph_of_other_months() -> None:
    code = "query.suggestions@received_on=2026-10-01~2026-11-15"
    assert ParagraphScope(None, "1-6").narrow(code, YEAR) == code
