"""A new term's first session, from seating 65 deputies to signed minutes, with every act counted.

The vote for 副镇长 is tied, and that for 人大副主席 at first gives nobody a majority.
"""

from dataclasses import dataclass
from datetime import date, timedelta

import pytest
from playwright.sync_api import Locator, expect

from daibiao.core.people.models import Person
from daibiao.core.people.queries import mandates_in_office
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record_all
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.versions import paper_states
from daibiao.records.congress.queries import office_holders
from daibiao.records.elections.actions import save_election_row
from daibiao.records.elections.models import Candidate, Contest, Credential, Election, Station
from daibiao.records.events.models import Event
from daibiao.records.supervision.models import LivelihoodProject
from tests.stories.conftest import MOST_WAITING, Desk
from tests.stories.session_steps import agenda_item
from tests.support.builders import OPERATOR
from tests.support.election import a_first_round, counted, declared

TODAY = date(2025, 11, 20)
MAX_PRESSES = 50
MAX_FIELDS = 60
NEWCOMERS = ("田晓梅", "石守业", "乔立新", "柳春燕", "温国平")
PROJECTS = ("村道硬化", "路灯安装", "河堤加固", "卫生室改造", "饮水管网延伸", "公厕改造")


@dataclass
class Clerk:
    """Counts each link or button as a press, and each box, tick or choice as a field."""

    desk: Desk
    presses: int = 0
    fields: int = 0

    def press(self, control: Locator) -> None:
        self.presses += 1
        control.click()

    def go(self, name: str, role: str = "link") -> None:
        """Press something that leads to another page."""
        self.presses += 1
        page = self.desk.page
        with page.expect_navigation(wait_until="domcontentloaded", timeout=MOST_WAITING):
            control = page.locator("#main").get_by_role(role, name=name)  # type: ignore[arg-type]
            control.first.click(timeout=MOST_WAITING)

    def fill(self, box: Locator, text: object) -> None:
        self.fields += 1
        box.fill(str(text))

    def tick(self, box: Locator) -> None:
        self.fields += 1
        box.click()

    def choose(self, menu: Locator, value: str) -> None:
        self.fields += 1
        menu.select_option(value)


def elect_deputies(town: Township) -> Election:
    """Sixty sitting deputies and five newcomers, all confirmed; and six candidate projects."""
    Election.objects.filter(township=town).update(standing="void")
    day = TODAY - timedelta(days=30)
    election = Election(township=town, term=19, day=day, seats=65, session_at="镇政府大礼堂")
    record_all(rows=[election], township=town.pk, by=OPERATOR)
    sitting = mandates_in_office(day).filter(person__township=town, level="township")
    people = [row.person for row in sitting.order_by("pk")[:60]]
    people += [Person(name=name, sex="female", birth="1991-05") for name in NEWCOMERS]
    for number, start in enumerate(range(0, len(people), 3), 1):
        _elect_in_district(election, number, people[start : start + 3])
    projects = [
        LivelihoodProject(township=town, name=name, candidate=True, budget=120_000, unit="水利站")
        for name in PROJECTS
    ]
    record_all(rows=projects, township=town.pk, by=OPERATOR)
    return election


def _elect_in_district(election: Election, number: int, people: list[Person]) -> None:
    contest = Contest(election=election, number=number, seats=len(people), listed=900)
    save_election_row(row=contest, election=election, by=OPERATOR)
    town = election.township_id
    rows = [
        Candidate(
            contest=contest, name=row.name, sex=row.sex, birth=row.birth, state="final", position=at
        )
        for at, row in enumerate([*people, Person(name=f"落选人{number}")], 1)
    ]
    for new in ([Station(contest=contest, place="村委会")], rows):
        record_all(rows=new, township=town, by=OPERATOR)
    poll = a_first_round(contest)
    counted(poll, (820, 0, 820, 0), {row.name: 700 if row in rows[:-1] else 90 for row in rows})
    declared(poll)
    valid = {"is_qualified": True, "is_lawful": True, "is_clean": True, "opinion": "valid"}
    days = {"reported_on": election.day, "confirmed_on": election.day}
    credentials = [Credential(candidate=row, **valid, **days) for row in rows[:-1]]
    record_all(rows=credentials, township=town, by=OPERATOR)


def seat(clerk: Clerk) -> None:
    page = clerk.desk.page
    expect(page.get_by_label("第一次会议日期")).to_have_value("")
    clerk.fill(page.get_by_label("第一次会议日期"), "2025-11-20")
    clerk.tick(page.locator(".el-wages").get_by_label("田晓梅"))
    clerk.tick(page.get_by_label("其余都没有固定工资"))
    clerk.go("65 名代表进入名册", "button")
    clerk.go("第一次会议")


def name_people(clerk: Clerk) -> None:
    """The hosts, speakers, presidium, tellers, heads and projects come as proposals."""
    page = clerk.desk.page
    clerk.go("人选")
    expect(page.get_by_label("青山镇人民政府工作报告")).to_have_value("镇长何志强")
    clerk.choose(page.get_by_label("从名册选：主席团成员"), "田晓梅")
    for label, names in {
        "代表资格审查委员会委员": "乔立新（主任委员）、柳春燕、温国平",
        "代表资格审查情况的报告": "代表资格审查委员会主任委员乔立新",
        "总监票人": "王学文",
        "人大副主席（应选1名）：主席团": "田晓梅",
        "人大副主席（应选1名）：代表联名": "石守业（12人）",
        "副镇长（应选3名）：主席团": "罗文斌、魏东升、韩雪",
        "副镇长（应选3名）：代表联名": "高建军（11人）",
    }.items():
        clerk.fill(page.locator("input").and_(page.get_by_label(label)), names)
    clerk.choose(page.get_by_label("从名册选：监票人"), "曹守信")
    clerk.go("保存", "button")
    clerk.desk.reads("人选已保存")
    expect(page.locator("#main .note.is-soon")).to_have_count(0)


def call_the_roll(clerk: Clerk) -> None:
    page = clerk.desk.page
    clerk.go("会议当天")
    clerk.go("批量点名")
    clerk.press(page.get_by_role("button", name="全部到"))
    clerk.tick(page.locator(".names label", has_text="温国平"))
    clerk.choose(page.locator("select[name^=presence-]:visible"), "leave")
    clerk.go("登记到会", "button")
    clerk.press(page.get_by_role("button", name="宣布开会"))
    expect(page.locator("#seats")).to_contain_text("已开会")
    clerk.press(page.get_by_role("tab", name="议程和表决"))
    for sitting in ("主席团第一次会议", "主席团第二次会议"):
        clerk.go(f"{sitting}点名")
        expect(page.locator("[name=here]:checked")).to_have_count(
            page.locator("[name=here]").count()
        )
        clerk.go("登记到会", "button")


def adopt(clerk: Clerk, *titles: str) -> None:
    for title in titles:
        row = agenda_item(clerk.desk.page, title)
        clerk.tick(row.get_by_label("其余都赞成"))
        clerk.press(row.get_by_role("button", name="记录结果"))
        # Ballots are shown at once and sent in turn, so several may be ahead of this vote.
        expect(row.locator(".item-end .is-done")).to_be_visible(timeout=MOST_WAITING)


def count_ballots(clerk: Clerk, title: str, votes: tuple[int, ...], outcome: str) -> None:
    row = agenda_item(clerk.desk.page, title)
    clerk.fill(row.get_by_label("收回", exact=True), 64)
    for box, number in zip(row.locator("[name^=yes-]:visible").all(), votes, strict=True):
        clerk.fill(box, number)
    clerk.press(row.get_by_role("button", name="记录结果"))
    expect(row.locator(".item-end")).to_contain_text(outcome, timeout=MOST_WAITING)


def vote(clerk: Clerk) -> None:
    adopt(clerk, "选举大会主席团", "通过会议议程", "监票人名单", "通过代表资格审查委员会名单")
    groups = agenda_item(clerk.desk.page, "审议各项报告")
    clerk.press(groups.locator("summary"))
    clerk.fill(groups.get_by_role("textbox"), "代表们同意各项报告，建议加强村道养护。")
    clerk.press(groups.get_by_role("button", name="记下"))
    expect(groups.locator("summary")).to_contain_text("村道养护")
    count_ballots(clerk, "选举人大主席", (63,), "选出 1")
    count_ballots(clerk, "选举人大副主席", (32, 30), "还缺 1")
    count_ballots(clerk, "选举镇长", (62,), "选出 1")
    count_ballots(clerk, "选举副镇长", (60, 52, 38, 38), "还缺 1")
    expect(
        agenda_item(clerk.desk.page, "选举副镇长").get_by_role("link", name="主持词")
    ).to_be_visible()
    count_ballots(clerk, "选举副镇长", (35, 29), "选出 3")
    clerk.fill(agenda_item(clerk.desk.page, "选举人大副主席").get_by_label("先举手表决"), 64)
    count_ballots(clerk, "选举人大副主席", (40, 23), "选出 1")
    count_ballots(clerk, "年民生实事项目", (62, 60, 58, 55, 50, 21), "选出 5")
    adopt(clerk, "人民政府工作报告的决议", "年预算的决议", "主席团工作报告的决议")


def sign(clerk: Clerk) -> None:
    clerk.press(clerk.desk.page.get_by_role("button", name="宣布闭会"))
    clerk.go("整理会议记录")
    clerk.go("登记签字", "button")
    clerk.desk.reads("已签字")


def texts_of(event: Event) -> dict[str, str]:
    papers = (
        (state.name, state.content()) for state in paper_states(load_meeting_facts(event)).values()
    )
    return {name: paper.body for name, paper in papers if isinstance(paper, MeetingDraft)}


def assert_papers_are_whole(event: Event) -> None:
    texts = texts_of(event)
    assert [name for name, text in texts.items() if BLANK in text] == []
    for name, words in (
        ("代表资格审查报告", "22个选区，登记选民19800人，参加投票18040人，参选率91.1%"),
        ("第一次全体会议主持词", "政府工作报告。请镇长何志强作报告。"),
        (
            "主席团第二次会议主持词",
            "代表联名提名的有：人大副主席候选人石守业；副镇长候选人高建军。",
        ),
        ("选举副镇长：第2次投票主持词", "副镇长候选人高建军、韩雪得票相等"),
        ("选举人大副主席：第2次投票主持词", "人大副主席还缺1名，现在另行选举。"),
        ("第二次全体会议主持词", "请新当选的镇长何志强作表态发言。"),
        ("关于青山镇人民政府工作报告的决议", "镇长何志强所作的"),
        ("会议记录", "人大副主席田晓梅，镇长何志强，副镇长罗文斌、魏东升、韩雪。领誓人："),
        ("公告", "田晓梅当选为青山镇人民代表大会副主席。"),
    ):
        assert words in texts[name]


@pytest.mark.nightly
def test_from_seating_the_deputies_to_signing(desk: Desk) -> None:
    town, clerk = Township.objects.get(code="qingshan"), Clerk(desk)
    election = elect_deputies(town)
    desk.open(f"/elections/{election.pk}/seats/")
    desk.log_in("maxiaoyun")
    for step in (seat, name_people, call_the_roll, vote, sign):
        step(clerk)
    print(f"{clerk.presses} presses, {clerk.fields} fields")  # noqa: T201 - shown with `pytest -s`
    assert clerk.presses <= MAX_PRESSES
    assert clerk.fields <= MAX_FIELDS
    assert_papers_are_whole(Event.objects.get(township=town, kind="session", held_on=TODAY))
    holders = dict(office_holders(town, TODAY).filter(started_on=TODAY).values_list("name", "post"))
    assert holders["乔立新"] == "代表资格审查委员会主任委员"
    wages = dict(Person.objects.filter(name__in=NEWCOMERS).values_list("name", "has_fixed_wage"))
    assert (wages["田晓梅"], wages["石守业"]) == (True, False)
    assert desk.complaints == []
