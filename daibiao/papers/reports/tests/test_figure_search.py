import pytest

from daibiao.papers.reports.reader.figure_search import MAX_QUERY_CHARS, search_figures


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
    assert search_figures(words)[0].code == code


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("培训日期", "training.sessions@as=days"),
        ("人代会是哪天开的", "sessions.held@as=days"),
        ("有哪些代表之家", "homes.built@as=names"),
        ("代表小组名单", "groups.count@as=names"),
        ("主席团会议什么时候开的", "presidium.meetings@as=days"),
    ],
)
def test_names_and_days_are_asked_for_like_numbers(words: str, code: str) -> None:
    assert search_figures(words)[0].code == code


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("上半年培训多少场次", "training.sessions@in=1-6"),
        ("第三季度收集群众意见", "opinions.received@in=7-9"),
        ("11月培训日期", "training.sessions@in=11@as=days"),
        ("上半年建成几个代表之家", "homes.built"),
    ],
)
def test_a_part_of_the_year_is_asked_for_by_its_name(words: str, code: str) -> None:
    assert search_figures(words)[0].code == code


def test_search_offers_counts_when_no_name_list_exists() -> None:
    codes = [figure.code for figure in search_figures("化解了哪些纠纷")]
    assert codes[0] == "disputes.settled"
    assert not any("@" in code for code in codes)


@pytest.mark.parametrize("words", ["", "  ", "天气", "x", "？？？", "\n", "名单", "哪天"])
def test_meaningless_query_finds_nothing(words: str) -> None:
    assert search_figures(words) == []


def test_a_long_question_is_cut() -> None:
    assert search_figures("天" * MAX_QUERY_CHARS + "培训") == []
