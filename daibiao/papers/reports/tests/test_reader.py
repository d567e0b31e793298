"""What the reader settles, highlights and only offers, and how it carries a selection."""

from dataclasses import replace
from datetime import date

import pytest

from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.phrases import ChoiceSource
from daibiao.papers.reports.reader.setting import CountedYears, TownSetting
from daibiao.papers.reports.reader.sittings import NamedSession
from daibiao.text.prose.lexicon.vocabulary import Named, NameIndex

TITLE = "青山镇2026年人大工作总结\n"
HOME = "柳湾村代表之家"
TOWN = TownSetting(
    names=NameIndex(
        {
            "柳湾村": (Named("village", "柳湾村"), Named("home", HOME, 4)),
            HOME: (Named("home", HOME, 4),),
            "第三小组": (Named("group", "第三代表小组", 5),),
            "田凤莲": (Named("person", "田凤莲", 6),),
            "苏文海": (Named("person", "苏文海", 9),),
        }
    ),
    sittings=(
        NamedSession(18, 1, date(2021, 12, 20), 1),
        NamedSession(18, 7, date(2026, 3, 4), 7),
        NamedSession(18, 8, date(2026, 9, 7), 8),
    ),
    chair="苏文海",
    term_began=date(2021, 12, 20),
    period=Period.year(2026),
    frame=CountedYears(year=2026),
)
OF_A_DEPUTY = replace(TOWN, subject=Subject(SubjectKind.DEPUTY, 6), subject_name="田凤莲")
OF_A_TERM = replace(TOWN, frame=CountedYears(year=2026, years=(2022, 2026)))
SHARE = "@against=share_of."


def shown(binding: NumberBinding) -> str:
    """Return a settled code as it is, a highlighted one behind ?, and - for any other."""
    return binding.figure or (f"?{binding.best}" if binding.is_likely else "-")


def last_of(text: str, town: TownSetting = TOWN) -> NumberBinding:
    return name_figures(TITLE + text, town)[-1]


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("全年召开主席团会议XX次。", "presidium.meetings"),
        ("全年召开主席团会议9次。", "presidium.meetings"),
        ("（二）组织视察、调研XX次。", "inspections.tours+inspections.studies"),
        ("化解邻里纠纷XX起。", "disputes.settled@kind=neighbour"),
        ("走访联系户XX户次。", "visits.household_visits@among=contacts"),
        ("按照“十有”标准，为XX个代表之家配齐了桌椅。", "homes.equipped"),
        ("顶着烈日召开主席团会议XX次。", "?presidium.meetings"),
        ("深入推进秸秆禁烧。走访群众XX户次。", "?visits.household_visits"),
        ("深入推进秸秆禁烧。全镇走访群众XX户次。", "visits.household_visits"),
        ("（一）重点建议督办\n收到代表建议XX件。", "?suggestions.received"),
        ("全年收集群众意见超过XX条。", "?opinions.received"),
        ("全年代表们共走访选民XX人。", "?visits.household_visits"),
        ("代表为群众提供信息技术XX条。", "-"),
    ],
)
def test_only_a_plain_or_confirmed_wording_is_settled(text: str, wanted: str) -> None:
    assert shown(last_of(text)) == wanted


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("上半年召开主席团会议XX次。", "presidium.meetings@in=1-6"),
        ("一、上半年工作\n今年以来召开主席团会议XX次。", "presidium.meetings@in=1-6"),
        ("一、上半年工作\n很好。\n二、会议\n召开主席团会议XX次。", "presidium.meetings"),
        ("上半年工作很忙。召开主席团会议XX次。", "?presidium.meetings@in=1-6"),
        ("上半年工作很忙。全年召开主席团会议XX次。", "presidium.meetings"),
        ("上半年工作很忙。\n召开主席团会议XX次。", "presidium.meetings"),
        ("8月15日，代表值班。这一天接待群众XX人次。", "?reception.visitors@in=8.15"),
        ("工作很忙。8月15日值了班。接待群众XX人次。", "?reception.visitors"),
        ("8月15日上午，XX名镇人大代表齐聚礼堂。", "?attendance.persons@in=8.15"),
        ("8月15日，代表来值班。\n共接待群众XX人次。", "?reception.visitors@in=8.15"),
        ("8月15日，代表来值班。\n接待群众XX人次。全年都很忙。", "reception.visitors"),
        (
            "已解决建议4件；正在解决的12件，占XX%。",
            f"?suggestions.class_b{SHARE}suggestions.received",
        ),
        ("3月和9月召开人代会XX次。", "?sessions.held"),
        ("七次会议上代表提出建议XX件。", "suggestions.in_session@of=session.7"),
        ("9月7日，八次会议作出决议XX项。", "sessions.resolutions@of=session.8"),
        (
            "第十八届人大第八次会议很成功。这次会议作出决议XX项。",
            "?sessions.resolutions@of=session.8",
        ),
        ("3月召开的人代会应到代表XX名。", "sessions.due@of=session.7"),
        ("柳湾村代表之家接待群众XX人次。", f"reception.visitors@event__home={HOME}"),
        ("田凤莲很热心。全年走访群众XX户次。", "?visits.household_visits@deputy=田凤莲"),
        ("田凤莲很热心。全镇走访群众XX户次。", "visits.household_visits"),
        ("人大主席全年入户走访XX户次。", "?visits.household_visits@deputy=苏文海"),
        ("召开座谈会3场，收集意见建议XX条。", "?opinions.received@channel=forum"),
        ("召开座谈会3场；收集意见建议XX条。", "opinions.received"),
        ("交办建议16件，其中人居环境类XX件。", "suggestions.assigned@topic=environment"),
        ("确定重点建议5件，已办结XX件。", "?suggestions.concluded@within=suggestions.key"),
        ("收到建议20件，已答复18件，占XX%。", f"suggestions.replied{SHARE}suggestions.received"),
        ("收到建议20件，比上年增加XX件。", "suggestions.received@against=more"),
        ("代表建议中尚未办结的有XX件。", "?suggestions.received@within=not.suggestions.concluded"),
    ],
)
def test_the_selection_is_carried(text: str, wanted: str) -> None:
    assert shown(last_of(text)) == wanted


@pytest.mark.parametrize(
    ("text", "quoted"),
    [
        ("去年召开主席团会议XX次。", "去年"),
        ("三年前换届之初，一年开展接待日XX次。", "三年前"),
        ("下一步，要抓好监督。组织代表视察XX次。", "下一步"),
        ("二、明年的打算\n一、监督\n组织代表视察XX次。", "二、明年的打算"),
        ("主席团定下硬指标：全年组织代表视察XX次。", "硬指标"),
        ("每名代表走访群众XX户次。", "每名"),
        ("邻近的河口乡有人大代表XX名。", "邻近"),
        ("第三小组地处山区。\n一年来，共开展活动XX次。", "第三小组"),
        ("六次会议收到建议XX件。", "六次会议"),
        ("民生实事实际完成投资XX万元。", "完成"),
    ],
)
def test_a_doubt_takes_the_highlight_and_quotes_its_words(text: str, quoted: str) -> None:
    binding = last_of(text)
    assert (shown(binding), f"“{quoted}”" in binding.why) == ("-", True)


@pytest.mark.parametrize("since", ["本届以来", "自十八届人大一次会议以来"])
def test_a_sum_over_years_is_offered_without_a_highlight(since: str) -> None:
    binding = last_of(f"{since}，召开主席团会议XX次。")
    assert (shown(binding), binding.best) == ("-", "presidium.meetings@in=since.2021-12-20")


@pytest.mark.parametrize(
    ("town", "text", "wanted"),
    [
        (OF_A_DEPUTY, "我提出建议XX件。", "suggestions.received@of=deputy.6"),
        (OF_A_DEPUTY, "全镇收到代表建议XX件。", "suggestions.received"),
        (OF_A_DEPUTY, "研究议题XX个。", "-"),
        (OF_A_TERM, "五年来，召开主席团会议XX次。", "presidium.meetings"),
        (OF_A_TERM, "今年召开主席团会议XX次。", "presidium.meetings@in=this_year"),
        (OF_A_TERM, "2023年召开主席团会议XX次。", "-"),
    ],
)
def test_the_paper_gives_the_first_selection(town: TownSetting, text: str, wanted: str) -> None:
    assert shown(name_figures(f"工作报告\n{text}", town)[-1]) == wanted


def test_one_choice_mends_the_offers_behind_it_in_its_paragraph() -> None:
    text = f"{TITLE}那次收到建议XX件，已答复XX件。\n已答复建议XX件。"
    chosen = {text.index("XX"): "suggestions.received@of=session.8"}
    assert [one.best for one in name_figures(text, TOWN, chosen)][1:] == [
        "suggestions.replied@of=session.8",
        "suggestions.replied",
    ]


@pytest.mark.parametrize(
    ("lead_in", "code", "is_settled"),
    [
        ("", "suggestions.key", True),
        ("去年，", "suggestions.key", False),
        ("上半年，", "suggestions.key", False),
        ("围绕道路交通，代表们想了办法。", "suggestions.key", False),
    ],
)
def test_a_remembered_wording_settles_unless_the_rows_are_narrowed(
    lead_in: str, code: str, *, is_settled: bool
) -> None:
    town = replace(TOWN, remembered={"好点子有□件": {code: ChoiceSource.COUNTY}})
    assert (last_of(f"{lead_in}好点子有XX件。", town).figure == code) is is_settled


def test_the_mark_of_an_offer_is_a_blank_again() -> None:
    binding = last_of("全年召开主席团会议【12？】次。")
    assert (binding.slot.is_placeholder, binding.figure) == (True, "presidium.meetings")


def test_a_rejected_figure_is_offered_without_a_highlight() -> None:
    rejected = last_of("顶着烈日召开主席团会议XX次。").rejected("和表里别的数对不上")
    assert (shown(rejected), rejected.best) == ("-", "presidium.meetings")


WITH_UNITS = replace(
    TOWN,
    names=NameIndex(
        {
            "柳湾村": (Named("village", "柳湾村"),),
            "水利站": (Named("unit", "水利站"),),
            "农技站": (Named("unit", "农技站"),),
            "人大主席": (Named("teacher", "人大主席"),),
        }
    ),
)
OF_A_SESSION = "七次会议上代表提出建议XX件。\n"


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("全镇共选出镇人大代表XX名。", "?elections.elected"),
        ("主席团共召开主席团会议3次，做出决定XX项。", "-"),
        ("召开人代会2次，作出决议XX项。", "sessions.resolutions"),
        ("镇人大主席团坚持学习，全年举办代表培训XX场次。", "training.sessions"),
        ("人大主席带头学习，举办代表培训XX场次。", "?training.sessions@trainer=人大主席"),
        (
            "一、水利站办理情况\n承办代表建议5件。逐件面商。目前已办结XX件。",
            "?suggestions.concluded@lead_unit=水利站",
        ),
        (
            "水利站承办代表建议5件。逐件面商。已办结XX件。",
            "?suggestions.concluded@lead_unit=水利站",
        ),
        (
            "水利站承办代表建议5件。农技站承办代表建议XX件。",
            "?suggestions.received@lead_unit=农技站",
        ),
        ("代表们到柳湾村观摩了调解室。全年共排查矛盾纠纷XX起。", "?disputes.found"),
        ("柳湾村建了调解室。全年共排查矛盾纠纷XX起。", "?disputes.found@village=柳湾村"),
        ("建成镇级中心联络站XX个、村联络站XX个。", "?homes.village"),
        (OF_A_SESSION + "这XX件建议都已交办。", "?suggestions.in_session@of=session.7"),
        (
            OF_A_SESSION + "这18件建议中，正在解决的XX件。",
            "?suggestions.class_b@within=suggestions.in_session@of=session.7",
        ),
        (OF_A_SESSION + "这一年收到代表建议XX件。", "suggestions.received"),
    ],
)
def test_only_what_the_text_says_of_the_rows_narrows_them(text: str, wanted: str) -> None:
    assert shown(last_of(text, WITH_UNITS)) == wanted


@pytest.mark.parametrize(
    ("text", "first_offer"),
    [
        ("去年以来，收到代表建议XX件。", "suggestions.received@in=since.2025-01-01"),
        ("两年来，收到代表建议XX件。", "suggestions.received@in=since.2025-01-01"),
        ("近三年，收到代表建议XX件。", "suggestions.received@in=since.2024-01-01"),
        ("2024年以来，收到代表建议XX件。", "suggestions.received@in=since.2024-01-01"),
        ("2025年，排查矛盾纠纷XX起。", "disputes.found@in=days.2025-01-01.2025-12-31"),
        ("去年上半年排查矛盾纠纷XX起。", "disputes.found@in=days.2025-01-01.2025-06-30"),
        ("去年11月以来，排查矛盾纠纷XX起。", "disputes.found@in=since.2025-11-01"),
        ("2024年至2025年，排查矛盾纠纷XX起。", "disputes.found@in=days.2024-01-01.2025-12-31"),
        (
            "2025年11月至2026年3月，排查矛盾纠纷XX起。",
            "disputes.found@in=days.2025-11-01.2026-03-31",
        ),
        (
            "2027年1月7日投票选举，选出新一届镇人大代表XX名。",
            "elections.elected@in=days.2027-01-07.2027-01-07",
        ),
    ],
)
def test_other_years_are_offered_as_the_words_name_them(text: str, first_offer: str) -> None:
    binding = last_of(text)
    assert (binding.figure, binding.best) == (None, first_offer)


@pytest.mark.parametrize(
    ("text", "first_offer"),
    [
        ("今年两次人代会共收到XX件代表议案。", "bills.received"),
        ("全镇XX名县人大代表分批回到选区，面对面向选民述职。", "deputy_reports.deputies"),
        ("人代会开得圆满，XX名镇人大代表出席。", "sessions.present"),
        (
            "A类由2025年占办复总数的XX%变为2026年的XX%。",
            "suggestions.class_a@against=share_of.suggestions.replied",
        ),
        (
            "女代表占镇人大代表总数的XX%。",
            "deputies.township@person__sex=female@against=share_of.deputies.township",
        ),
    ],
)
def test_the_words_behind_a_blank_and_those_of_a_share_decide(text: str, first_offer: str) -> None:
    assert last_of(text).best == first_offer
