"""What only last year had is marked sentence by sentence, and settled in one press."""

from dataclasses import replace
from datetime import date

import pytest

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.fixes import apply_fix, remove_marks
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.tests.renewal_helpers import renew
from daibiao.papers.reports.tests.review_context import context_with_trainings, review
from daibiao.papers.reports.uploads.renewing.last_years import KIND, MARK
from daibiao.papers.reports.uploads.renewing.source_town import NOT_OURS
from daibiao.text.prose.lexicon.vocabulary import Named

TITLE = "青山镇2024年人大工作总结\n"
ONLY_LAST_YEAR = """\
2024年是中华人民共和国成立75周年。
扎实开展党纪学习教育。
王家沟道路因征地延至2025年4月完工。
代表周明远被评为全县优秀人大代表。
镇人大荣获全县人大工作先进单位。
组织代表到红川镇考察学习。
4月12日，组织代表视察高标准农田。
村党支部书记李建国带头捐款。
红川镇党委高度重视人大工作。
在抗洪抢险中，代表们连续奋战。
镇卫生院综合楼已于10月投入使用。
三次会议以来，代表们提出了不少建议。
去年冬天，代表之家通了暖气。
《小小意见箱》一文被省人大网站转载。
柳湾村接待选民在全镇最多。
围绕高标准农田建设，组织代表开展视察。
代表集体学习新修订的《监督法》。
意见主要集中在用水方面。
听取和审议渔业安全、海漂垃圾治理等专项工作报告。
通往镇卫生院的翻浆路段也已修复，救护车进出不再绕行。
伏旱期间，梁峁村高处住户水压不足，反映强烈。
入冬后，我们又回访了管水员，督促做好管道包扎防冻。
"""
EVERY_YEAR = """\
全年召开主席团会议。
每月15日为代表接待日。
坚持定期走访敬老院，及时了解并反映老人的困难。
（一）突出“规范”二字，把会议开出质量
12月4日开展宪法宣传。
青山镇党委高度重视、全力支持镇人大工作。
积极协调，建成镇政府机关代表之家，组织镇代表学习。
深入学习贯彻习近平总书记重要讲话精神。
代表向选民报告履职情况，代表高度重视，代表们认真审议。
1—11月，代表参加活动。
"""


def matters(report: RenewedText) -> list[str]:
    return [finding.quote for finding in report.findings if finding.kind == KIND]


def test_each_sentence_that_only_last_year_had_is_marked() -> None:
    report = compose(plain_document(TITLE + ONLY_LAST_YEAR), context_with_trainings())
    assert matters(report) == ONLY_LAST_YEAR.splitlines()
    assert report.text.count(MARK) == len(ONLY_LAST_YEAR.splitlines())
    assert any(
        run.is_open and MARK in run.text for b in paper_of(report.draft).blocks for run in b.runs
    )


def test_one_off_plan_for_the_coming_year_is_marked() -> None:
    """A change of term that this year has had is not planned for the next one."""
    plans = "一、下一步打算\n2025年完成换届选举。\n"
    in_2026 = replace(context_with_trainings(), year=2026, cut_off=date(2026, 12, 20))
    report = compose(
        plain_document(f"青山镇2025年人大工作总结\n{plans.replace('2025', '2026')}"), in_2026
    )
    assert matters(report) == ["2026年完成换届选举。"]


def test_standing_sentences_are_not_marked() -> None:
    assert matters(compose(plain_document(TITLE + EVERY_YEAR), context_with_trainings())) == []


def test_sentence_with_a_recounted_number_is_not_marked() -> None:
    report = compose(
        plain_document(f"{TITLE}代表周明远参加培训，全年组织培训12场次。"), context_with_trainings()
    )
    assert matters(report) == []


def test_village_name_stays_only_where_its_number_was_recounted() -> None:
    names = {"柳湾村": (Named("village", "柳湾村"),), "上堡村": (Named("village", "上堡村"),)}
    sentences = "为柳湾村装了路灯。\n全年收集意见9条，解决了上堡村吃水难的问题。\n代表们进村走访。"
    report = compose(
        plain_document(TITLE + sentences),
        replace(context_with_trainings(), town=TownSetting(names=names)),
    )
    assert matters(report) == sentences.splitlines()[:2]


def test_a_report_of_the_same_year_has_no_last_year() -> None:
    assert (
        matters(
            compose(
                plain_document("青山镇2025年人大工作总结\n" + ONLY_LAST_YEAR),
                context_with_trainings(),
            )
        )
        == []
    )


def test_neighbours_report_is_renamed_to_our_town() -> None:
    report = compose(
        plain_document("红川镇2024年人大工作总结\n红川镇党委高度重视。"), context_with_trainings()
    )
    assert report.text == "青山镇2025年人大工作总结\n青山镇党委高度重视。"


def test_neighbour_is_detected_by_signature_and_speaker_is_asked_about() -> None:
    past = (
        "2024年工作报告\n红川镇人大主席　陈国栋\n各位代表：\n组织培训XX场次。\n"
        "红川镇人民代表大会主席团\n2025年1月8日\n"
    )
    ours = {"代表苏文海": (Named("person", "苏文海"),)}
    report = compose(
        plain_document(past), replace(context_with_trainings(), town=TownSetting(names=ours))
    )
    assert [place.text for place in report.open] == ["陈国栋", "2026年1月8日"]
    kinds = [(p.kind, p.text) for p in report.draft.paragraphs]
    assert kinds[1] == ("subtitle", "青山镇人大主席　陈国栋【待核】")
    assert kinds[-2:] == [
        ("issuer", "青山镇人民代表大会主席团"),
        ("issued_on", "2026年1月8日【待核】"),
    ]
    known = compose(
        plain_document(past.replace("陈国栋", "苏文海")),
        replace(context_with_trainings(), town=TownSetting(names=ours)),
    )
    assert [place.text for place in known.open] == ["2026年1月8日"]


@pytest.mark.django_db
def test_one_press_keeps_the_sentence_or_takes_it_out() -> None:
    past = f"{TITLE}认真学习。4月12日，视察农田，组织培训XX场次。坚持不懈。"
    draft = compose(plain_document(past), context_with_trainings()).draft
    (remark,) = [r for r in review(draft).remarks if r.finding.kind == KIND]
    assert remark.finding.level == "error"
    kept, gone = remove_marks(draft, remark.finding), apply_fix(draft, remark.finding)
    assert kept is not None
    assert MARK not in kept.text
    assert "4月12日，视察农田" in kept.text
    assert gone is not None
    assert gone.paragraphs[-1].text == "认真学习。坚持不懈。"


@pytest.mark.django_db
def test_open_blank_is_reported_once() -> None:
    report = compose(
        plain_document(f"{TITLE}投入资金XX万元，由XXX同志任组长。"), context_with_trainings()
    )
    assert [place.text for place in report.open] == ["XX万元", "XXX"]
    assert [f for f in report.findings if f.kind == "leftover_placeholder"] == []
    looked_at = review(report.draft)
    assert len(looked_at.open) == len(report.open)
    assert [r for r in looked_at.remarks if r.finding.kind == "leftover_placeholder"] == []


@pytest.mark.django_db
def test_hand_typed_number_is_listed_without_a_finding() -> None:
    """It is listed beside the sheet, and the sign-off asks where it comes from."""
    looked_at = review(Draft((Paragraph("body", ("联系农户300户。",)),)))
    assert [place.text for place in looked_at.loose] == ["300户"]
    assert looked_at.remarks == ()


def test_a_rough_share_and_a_caption_are_asked_about() -> None:
    sentences = "女代表占三成，接近全县的二十分之一，到会超过法定的三分之二。\n图1 代表接待选民"
    new = compose(plain_document(TITLE + sentences), context_with_trainings()).text
    assert "占三成【待核】，接近全县的二十分之一【待核】" in new
    assert new.replace(MARK, "").endswith("法定的三分之二。\n图1【待核】 代表接待选民")


@pytest.mark.django_db
def test_continuation_is_marked_and_each_sentence_is_reported_once() -> None:
    passage = "8月9日，代表察看了堤防。镇政府当天研究了意见。代表们认真履职。\n群众对此很满意。\n"
    report = compose(plain_document(TITLE + passage), context_with_trainings())
    assert [MARK in sentence for sentence in report.text.split("。")] == [True] * 2 + [False] * 3
    remarks = review(report.draft).remarks
    assert [remark.finding.kind for remark in remarks] == [KIND] * 2


def test_a_case_is_marked_and_a_shortcoming_of_any_year_is_not() -> None:
    case = "垃圾清运不及时，群众反映比较强烈，已经督促整改。"
    always = "对群众反映的问题，跟踪督促还不够有力。"
    report = compose(
        plain_document(f"{TITLE}{case}\n三、存在的问题\n{always}\n"), context_with_trainings()
    )
    assert [MARK in line for line in report.text.splitlines()] == [False, True, False, False]


def test_a_remark_in_a_table_is_marked_unless_it_says_how_the_row_is_counted() -> None:
    rows = "项目\t数量\t备注\n代表建议\t40件\t较往年明显增加\n主席团会议\t5次\t不含临时会议\n"
    lines = compose(
        plain_document(f"{TITLE}一、情况\n{rows}"), context_with_trainings()
    ).text.splitlines()
    assert [MARK in line for line in lines[-2:]] == [True, False]


def test_a_third_town_below_the_title_is_asked_about() -> None:
    report = compose(
        plain_document(f"{TITLE}——在白沙镇人大工作会上\n认真履行职责。\n青山镇人大主席团"),
        context_with_trainings(),
    )
    (place,) = open_places(report.draft)
    assert (place.text, place.why) == ("白沙镇", NOT_OURS)


def test_a_speaker_without_an_office_is_asked_about_too() -> None:
    past = "2024年工作报告\n才让东智\n2025年1月8日\n各位代表：\n主席团依法履职。\n"
    asked = replace(
        context_with_trainings(),
        town=TownSetting(names={"代表苏文海": (Named("person", "苏文海"),)}),
    )
    place, _ = open_places(compose(plain_document(past), asked).draft)
    assert (place.text, place.why) == ("才让东智", "请写明由谁报告")


def test_every_sentence_of_the_body_whose_year_moved_is_marked() -> None:
    body = "一、2024年的工作\n2024年是新一届代表履职的头一年，打好基础十分要紧。学习要常抓不懈。"
    title, heading, text = renew(TITLE + body).text.splitlines()
    assert (title, heading) == ("青山镇2025年人大工作总结", "一、2025年的工作")
    assert text == f"2025年是新一届代表履职的头一年，打好基础十分要紧{MARK}。学习要常抓不懈。"
