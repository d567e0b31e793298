import pytest

from daibiao.core.registers.columns import Kind
from daibiao.figures.spelt_words import spelt_out
from daibiao.papers.reports.reader.figure_search import MAX_QUERY_CHARS, ask_figures
from daibiao.papers.reports.reader.times import span_of


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("培训多少场次", "training.sessions"),
        ("今年培训了多少人次", "training.attendances"),
        ("化解纠纷", "disputes.settled"),
        ("有几个代表之家", "homes.built"),
        ("收到代表建议几件", "suggestions.received"),
        ("走访多少户次", "visits.household_visits"),
        ("误工补贴", "subsidies.payments"),
        ("培训", "training.sessions"),
    ],
)
def test_the_first_figure_is_the_one_that_was_meant(words: str, code: str) -> None:
    assert ask_figures(words)[0].code == code


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("培训 最早", "training.sessions@as=first"),
        ("最后一次主席团会议是哪天", "presidium.meetings@as=last"),
        ("纠纷 金额", "query.disputes@sum=amount"),
        ("予以立案", "query.suggestions@fate=accepted"),
        ("培训日期", "training.sessions@as=days"),
        ("人代会是哪天开的", "sessions.held@as=days"),
        ("有哪些代表之家", "homes.built@as=names"),
        ("代表小组名单", "groups.count@as=names"),
        ("主席团会议什么时候开的", "presidium.meetings@as=days"),
    ],
)
def test_names_and_days_are_asked_for_like_numbers(words: str, code: str) -> None:
    assert ask_figures(words)[0].code == code


@pytest.mark.parametrize(
    ("words", "unit", "code"),
    [
        ("培训", "人次", "training.attendances"),
        ("水利站 答复率", "%", "suggestions.reply_rate@lead_unit=水利站"),
        ("王建国 建议", "件", "suggestions.received@lead=王建国"),
        ("建议 比去年减少", "件", "suggestions.received@against=fewer"),
        ("建议 同比", "%", "suggestions.received@against=growth"),
        ("A类", "%", "suggestions.class_a@against=share_of.suggestions.received"),
    ],
)
def test_names_a_change_and_the_wanted_unit_shape_the_figure(
    words: str, unit: str, code: str
) -> None:
    names = {Kind.UNIT: ["水利站"], Kind.PERSON: ["王建国"]}
    assert ask_figures(words, names, unit)[0].code == code


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "first"),
    [
        ("yj", "意见"),
        ("yian", "议案"),
        ("ndbzb", "女代表 占比"),
        ("slz my", "水利站 满意"),
        ("qunian A类", "去年 A类"),
        ("vvv", None),
    ],
)
def test_pinyin_is_spelt_out(typed: str, first: str | None) -> None:
    assert next(iter(spelt_out(typed, ["水利站"])), None) == first


@pytest.mark.parametrize(
    ("words", "days"),
    [
        ("两年", "2025-01-01 2026-12-31"),
        ("去年以来", "2025-01-01 2026-12-31"),
        ("去年上半年", "2025-01-01 2025-06-30"),
        ("去年11月以来", "2025-11-01 2026-12-31"),
        ("2023年至2024年", "2023-01-01 2024-12-31"),
        ("2025年11月至2026年3月", "2025-11-01 2026-03-31"),
        ("2027年1月7日", "2027-01-07 2027-01-07"),
        ("2025年至2024年", None),
        ("汛期", None),
        ("11至2月", None),
    ],
)
def test_any_span_is_a_period(words: str, days: str | None) -> None:
    span = span_of(words, 2026)
    assert (span and f"{span.first} {span.last}") == days


def test_search_offers_counts_when_no_name_list_exists() -> None:
    codes = [figure.code for figure in ask_figures("化解了哪些纠纷")]
    assert codes[0] == "disputes.settled"
    assert not any("@" in code for code in codes)


@pytest.mark.parametrize("words", ["", "  ", "天气", "x", "？？？", "\n", "名单", "哪天"])
def test_meaningless_query_finds_nothing(words: str) -> None:
    assert ask_figures(words) == []


def test_a_long_question_is_cut() -> None:
    assert ask_figures("天" * MAX_QUERY_CHARS + "培训") == []
