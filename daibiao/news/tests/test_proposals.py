"""Sample texts give no wrong field, and few empty ones."""

import json
from collections import Counter
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from daibiao.core.places.models import Village
from daibiao.core.registers.row_creation import record
from daibiao.lib.typed_dates import DateContext, parse_day
from daibiao.news.days import Filing
from daibiao.news.proposal import Proposal, propose
from daibiao.office.entries.lookups import TownLookups
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.records.events.models import Event
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = pytest.mark.django_db
SAMPLES = Path(__file__).parents[3] / "tests/samples/pastes"
DEPUTIES = ("赵有田", "钱守义", "李平", "马学文", "孙桂兰", "冯春生")
VILLAGES = ("青石村", "上湾村", "下湾村", "柳沟村", "红崖村")


@pytest.fixture
def known() -> TownLookups:
    town = a_township()
    for name in DEPUTIES:
        a_deputy(town, name)
    for name in VILLAGES:
        Village.objects.create(township=town, name=name)
    return TownLookups(town, 2025)


def register_of(proposal: Proposal) -> str | None:
    """The register of the kind that is filled in, or of the only one on offer."""
    kinds = [finding.value for finding in proposal.findings if finding.field == "type"]
    return EVENT_TYPES[kinds[0]].register if len(kinds) == 1 else None


def fields_of(proposal: Proposal) -> dict[str, Any]:
    return {
        "register": register_of(proposal),
        "kind": proposal.description.type,
        "date": proposal.found.day and proposal.found.day.isoformat(),
        "place": proposal.description.place,
        "title": proposal.description.subject,
        "planned": proposal.is_planned,
        "present": {match.person.name for match in proposal.present},
        "absent": {match.person.name for match in (*proposal.excused, *proposal.likely_excused)},
    }


def judge(field: str, found: Any, case: dict[str, Any]) -> str:
    wanted = case[field]
    if isinstance(found, set):
        names = found - set(case.get("either", ()))
        return "right" if names == set(wanted) else "empty" if names <= set(wanted) else "wrong"
    if found in {None, ""}:
        return "right" if wanted is None else "empty"
    if wanted is None:
        return "wrong"
    is_right = {
        "register": lambda: found in wanted,
        "place": lambda: wanted in found or found in wanted,
    }
    return "right" if is_right.get(field, lambda: found == wanted)() else "wrong"


@pytest.mark.slow
@pytest.mark.parametrize(("samples", "most_empty"), [("cases.jsonl", 0), ("more.jsonl", 5)])
def test_no_proposed_field_is_wrong(known: TownLookups, samples: str, most_empty: int) -> None:
    verdicts, faults = Counter[str](), []
    for line in (SAMPLES / samples).read_text("utf-8").splitlines():
        case = json.loads(line)
        found = fields_of(propose(case["text"], known, date.fromisoformat(case["today"])))
        assert (
            "".join(found.pop("title").split()) in "".join(case["text"].split())
            or "届" in case["text"]
        )
        if not found["place"]:  # only a known village or home is filled in
            del found["place"]
        for field in found.keys() & case.keys():
            verdicts[verdict := judge(field, found[field], case)] += 1
            if verdict != "right":
                faults.append(f"{verdict} {field} {found[field]!r}: {case['text'][:30]}")
    assert verdicts["wrong"] == 0, "\n".join(faults)
    assert verdicts["empty"] <= most_empty, "\n".join(faults)


def test_a_news_item_gives_its_counts(known: TownLookups) -> None:
    news = json.loads((SAMPLES / "cases.jsonl").read_text("utf-8").splitlines()[4])
    described = propose(news["text"], known, date(2025, 7, 4)).description
    assert (described.deputies, described.opinions) == (6, 4)


def test_nicknames_get_likely_deputies_and_phone_numbers_are_ignored(known: TownLookups) -> None:
    text = "1. 桂兰 收到\n2. 马主任\n3. 李平13800001009"
    attendees = propose(text, known, date(2025, 7, 4)).attendees
    assert [match.person.name for match in attendees.meant] == ["李平"]
    likely = [[match.person.name for match in asked.may_be] for asked in attendees.asked]
    assert likely == [["孙桂兰"], ["马学文"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("written", "day"),
    [
        ("二〇二五年十一月十八日", date(2025, 11, 18)),
        ("25年11月18日", date(2025, 11, 18)),
        ("前年11月18日", date(2024, 11, 18)),
        ("11.18", date(2026, 11, 18)),
        ("大前天", date(2026, 12, 25)),
        ("农历10月10日", None),
    ],
)
def test_a_pasted_date_is_read_whole_as_a_form_reads_it(
    known: TownLookups, written: str, day: date | None
) -> None:
    today = date(2026, 12, 28)
    text = f"{written}，镇人大组织代表到柳沟村视察河道治理。"
    found = propose(text, TownLookups(known.township, 2026), today).found
    assert (found.day, bool(found.doubt)) == (day, day is None)
    if day:
        assert parse_day(written, DateContext(today=today)) == day


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("30名代表", "30"),
        ("十二名代表", "12"),
        ("30余名代表", "30余"),
        ("县镇两级代表40多人", "40余"),
        ("近30名代表", "None"),
        ("镇干部和代表40人", "None"),
        ("村民代表20人", "None"),
        ("2名县人大代表、9名镇人大代表", "None"),
    ],
)
def test_a_count_is_no_surer_than_its_words(known: TownLookups, words: str, count: str) -> None:
    text = f"11月18日，镇人大组织{words}到柳沟村视察河道治理。"
    assert str(propose(text, known, date(2025, 11, 20)).description.deputies) == count


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        (
            (
                "青山镇举办人大代表培训班\n11月16日，青山镇人大代表培训班在镇政府开班。"
                "县人大常委会办公室副主任高远同志应邀出席了培训班。"
            ),
            {"title": "青山镇举办人大代表培训班"},
        ),
        (
            (
                "人大工作简报\t第9期\n青山镇人大办公室\t2025年11月9日\n青山镇人大视察灌渠清淤\n"
                "为加强联系，推动冬修水利。11月8日，镇人大组织县镇两级代表40余人视察灌渠清淤工作。"
            ),
            {"title": "青山镇人大视察灌渠清淤", "date": "2025-11-08"},
        ),
        (
            "时间：2025-11-15 09:40:11 来源：云川融媒\n11月14日，镇人大组织代表视察校园食堂。",
            {"date": "2025-11-14"},
        ),
        ("11月17日，青山镇召开第十九届人大第九次会议筹备会，各组组长参加。", {"kind": ""}),
        ("为提升履职能力,9月25日上午,镇人大举办代表法培训。", {"date": "2025-09-25"}),
        ("1月20日，镇人大组织代表开展市场调研、项目监督和慰问活动。", {"title": ""}),
        ("7月10日，代表们在青石村按计划开展接待选民活动。", {"place": "青石村"}),
        ("5月8日，代表们视察了整治不到位的村居。(小市 李平)", {"place": "", "present": set()}),
        ("6月2日，镇人大开展《安全生产法》宣讲和执法检查。", {"title": ""}),
        ("镇人大开展代表活动\n6月9日，代表们实地调研养老服务。", {"register": "inspections"}),
        (
            "7月30日，镇里召开人大主席团2025年第二次会议。会议学习了代表法。",
            {"register": "presidium-meetings"},
        ),
        ("云川网9月17日讯 近日，镇人大组织代表调研秋收。", {"date": None}),
        (
            "代表奋战防汛一线\n7月8日，代表们上堤查险。大家还向村民宣传避险知识。",
            {"kind": "", "title": "代表奋战防汛一线"},
        ),
        ("6月3日，代表们到集镇查看餐饮。下一步，将加大科普宣传。", {"kind": ""}),
        ("代表小组开展季度活动\n8月9日，代表们学习了代表法。", {"kind": "group"}),
        ("5月6日，镇里组织代表和政协委员外出观摩学习。", {"title": ""}),
        ("6月3日，代表们视察防汛。活动前，主席李平主持召开了部署会。", {"present": set()}),
        ("2026年3月18日，镇人大组织代表调研春耕备耕。", {"date": None, "planned": False}),
    ],
)
def test_a_news_item_is_read_from_its_headline_and_its_lead(
    known: TownLookups, text: str, wanted: dict[str, Any]
) -> None:
    found = fields_of(propose(text, known, date(2025, 11, 20)))
    assert {field: found[field] for field in wanted} == wanted


def test_the_count_of_speakers_is_only_offered(known: TownLookups) -> None:
    text = "11月18日，镇人大召开座谈会。5名代表发了言。今年以来已收集意见120条。"
    proposal = propose(text, known, date(2025, 11, 20))
    assert (proposal.description.deputies, proposal.description.opinions) == (None, None)
    assert {f.value for f in proposal.findings if f.is_offer} >= {"5", "120"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "kind"),
    [
        ("对河道治理开展视察", "tour"),
        ("对河道治理开展集中视察", "tour"),
        ("对河道治理开展专题视察", "special"),
        ("就河道治理进行专项视察", "special"),
        ("检查农贸市场", "check"),
        ("评议三个站所的工作", "appraisal"),
        ("召开代表建议交办会", "handover"),
        ("督办重点建议", "follow_up"),
        ("视察民生实事项目", "project_tour"),
        ("围绕河道治理开展持证视察", "card"),
    ],
)
def test_an_event_is_of_the_kind_that_the_headline_names(
    known: TownLookups, words: str, kind: str
) -> None:
    text = f"镇人大{words}\n7月5日，镇人大组织代表{words}。"
    assert propose(text, known, date(2025, 12, 1)).description.type == kind


def test_a_visit_from_above_is_not_proposed_as_the_towns_own(known: TownLookups) -> None:
    text = "7月5日，县人大常委会副主任高远一行到青山镇调研代表之家建设。他查看了台账。"
    proposal = propose(text, known, date(2025, 12, 1))
    assert proposal.type is None
    assert [(f.value, f.is_offer) for f in proposal.findings if f.field == "type"] == [
        ("study", True)
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "place"),
    [
        ("6月9日，镇人大组织代表视察学前教育。\n代表们首先来到了镇中心小学，查看了幼儿班。", ""),
        ("6月10日，镇人大组织工程所在地的柳沟村联络站代表，对排涝沟整治开展视察。", "柳沟村"),
        ("6月11日，镇人大组织代表开展“走访问计”专项活动。", ""),
        ("10月14日，镇人大组织代表评议三个站所的工作。\n评议采取站所负责人述职的办法。", ""),
        ("12月9日，镇人大组织代表来到柳沟村，走访慰问了身患癌症的老党员孟广田。", "柳沟村"),
    ],
)
def test_nothing_is_cut_out_of_prose(known: TownLookups, text: str, place: str) -> None:
    described = propose(text, known, date(2025, 12, 20)).description
    assert (described.type, described.subject, described.place) == ("", "", place)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("headline", "name", "title"),
    [
        ("镇人大代表看望困难群众\n", "春节慰问.docx", "镇人大代表看望困难群众"),
        ("", "春节慰问.docx", "春节慰问"),
        ("", "信息12.docx", ""),
        ("", "2.3春节慰问(1).docx", ""),
        ("", "春节慰问简报.docx", ""),
        ("", "看望低保户何凤英.docx", ""),
        ("镇人大代表看望患尿毒症的低保户何凤英\n", "信息1.docx", ""),
    ],
)
def test_the_title_is_the_headline_or_the_files_name_unless_it_exposes_somebody(
    known: TownLookups, headline: str, name: str, title: str
) -> None:
    text = f"{headline}2月3日，镇人大组织代表走访慰问，送去米面。"
    proposal = propose(text, known, date(2025, 12, 20), Filing(2025, name))
    assert proposal.description.subject == title
    assert not any("何凤英" in finding.value for finding in proposal.findings)


@pytest.mark.parametrize(
    ("days", "is_asked"),
    [
        ({"held_on": date(2025, 6, 11), "ended_on": date(2025, 6, 20)}, True),
        ({"held_on": date(2025, 6, 1), "month_only": True}, True),
        ({"held_on": date(2025, 6, 1), "ended_on": date(2025, 6, 10)}, False),
    ],
)
def test_an_event_with_a_vague_day_is_asked_about(
    known: TownLookups, days: dict[str, Any], *, is_asked: bool
) -> None:
    event = Event(township=known.township, kind="inspection", title="农村饮水安全调研", **days)
    record(row=Inspection(event=event, kind="study"), by=OPERATOR)
    text = "青山镇人大开展农村饮水安全专题调研\n2025年6月16日，镇人大组织代表调研了农村饮水安全。"
    proposal = propose(text, known, date(2025, 12, 31))
    assert (proposal.same, [one.event for one in proposal.alike]) == (None, [event] * is_asked)
    assert any("同一件事" in question for question in proposal.questions) is is_asked
