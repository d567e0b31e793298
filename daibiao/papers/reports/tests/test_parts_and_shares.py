"""Fields, shares, campaigns and money in a renewed report, and the reasons beside its blanks."""

from dataclasses import replace

import pytest

from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.draft import Chip, Draft
from daibiao.papers.reports.drafts.evidence.proofs import SentenceGround, assess_sentences
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.reader.figure_search import ask_figures
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.signing.typed_numbers import numbers_needing_source
from daibiao.papers.reports.tests.renewal_helpers import renew, sample_context
from daibiao.papers.reports.tests.review_context import changed_chips, review
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue
from daibiao.text.prose.lexicon.vocabulary import Named

CAMPAIGN = "双联“人大代表在行动”活动"
IN_CAMPAIGN = f"@event__campaign={CAMPAIGN}"
NAMES = {CAMPAIGN: (Named("campaign", CAMPAIGN),), "苹果": (Named("industry", "苹果"),)}
RECEIVED = "suggestions.received"


def with_values(numbers: dict[str, int], unit: str = "") -> ReportContext:
    values = {c: FigureValue(code=c, name=c, unit=unit, value=n) for c, n in numbers.items()}
    return replace(sample_context(), values=values, town=TownSetting(names=NAMES))


def codes(text: str) -> list[str | None]:
    return [
        b.best if b.is_likely else None
        for b in compose(
            plain_document(f"青山镇2024年人大工作总结\n{text}"), with_values({})
        ).bindings
    ]


def draft_with(*pieces: str | Chip) -> Draft:
    (paragraph,) = renew("这是正文。").draft.paragraphs
    return Draft((replace(paragraph, pieces=pieces),))


def test_fields_their_remainder_and_shares_are_bound() -> None:
    assert codes(
        "全年收到代表建议20件，其中道路交通方面8件，农田水利方面7件，其他方面5件。"
        "已经解决的10件，占50%；正在解决的6件，占30%。"
    ) == [
        RECEIVED,
        f"{RECEIVED}@topic=roads",
        f"{RECEIVED}@topic=water",
        f"{RECEIVED}@topic=except.roads.water",
        "suggestions.class_a",
        f"suggestions.class_a@against=share_of.{RECEIVED}",
        "suggestions.class_b",
        f"suggestions.class_b@against=share_of.{RECEIVED}",
    ]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("全年收到代表议案2件。", "bills.received"),
        ("确定重点督办建议3件。", "suggestions.key"),
        ("编发简报4期。", "bulletins.issued"),
        ("3名代表受到表彰。", "awards.deputies"),
        ("制定制度5项。", "rules.adopted"),
        ("投入代表之家建设资金2万元。", "funds.home_building"),
        ("预算安排代表活动经费XX元。", "funds.budget"),
        (f"{CAMPAIGN}参与率XX%。", f"attendance.participation{IN_CAMPAIGN}"),
        ("举办苹果产业培训XX场次。", "training.sessions@event__industry=苹果"),
        ("蔬菜产业带头人代表XX名。", "leaders.deputies@trade=vegetables"),
        ("镇政府负责人到会XX人次。", "sessions.officials"),
        ("围绕经济发展听取专项工作报告XX项。", "special_reports.heard@area=economy"),
        ("明年，编发简报4期。", None),
        ("县政协编发简报4期。", None),
    ],
)
def test_the_figure_of_the_last_number(text: str, code: str | None) -> None:
    assert codes(text)[-1] == code


def test_the_insert_box_finds_bills_and_bulletins() -> None:
    assert ask_figures("议案多少件")[0].code == "bills.received"
    assert ask_figures("简报多少期")[0].code == "bulletins.issued"


def test_description_of_a_mechanism_binds_no_figures() -> None:
    assert codes("建立一个项目、一个小组跟踪监督的机制。") == []


@pytest.mark.parametrize(("yuan", "words"), [(30310, "3.03"), (15150, "1.52"), (30000, "3")])
def test_money_is_rounded_and_not_called_wrong(yuan: int, words: str) -> None:
    values = with_values({"funds.spent": yuan}, "元")
    report = compose(plain_document("支出活动经费2.6万元。"), values)
    assert (report.text, report.findings) == (f"支出活动经费{words}万元。", ())
    assert changed_chips(report.draft, values) == []


def test_a_stored_exact_amount_has_not_changed() -> None:
    draft = draft_with("支出活动经费", Chip("funds.spent", "3.031", "万"), "万元。")
    assert changed_chips(draft, with_values({"funds.spent": 30310})) == []
    assert changed_chips(draft, with_values({"funds.spent": 40310}))[0].now == "4.03"


@pytest.mark.django_db
def test_sources_are_asked_for_facts_only_and_with_their_sentence() -> None:
    draft = draft_with("搭建一个平台。全镇新增车位410个，群众满意。明年计划新建路灯50盏。")
    asked = numbers_needing_source(review(draft))
    assert [(n.before, n.place.text, n.after) for n in asked] == [
        ("全镇新增车位", "410个", "，群众满意")
    ]


def test_an_invented_event_is_not_proved() -> None:
    values = with_values({"training.sessions": 12}).values
    (sentence,) = assess_sentences("组织代表赴深圳学习考察，举办无人机驾驶培训。", [], values)
    assert sentence.ground is SentenceGround.RELATED


def test_a_campaign_is_offered_its_own_participation() -> None:
    own = f"attendance.participation{IN_CAMPAIGN}"
    values = with_values({"attendance.participation": 91, own: 78}).values
    known, unknown = assess_sentences(f"开展{CAMPAIGN}。开展“代表护河”活动。", [], values, NAMES)
    assert (known.figures, unknown.figures) == ((own,), ())
