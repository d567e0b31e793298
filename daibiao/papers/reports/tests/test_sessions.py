"""The session that a past report names moves with the year, where the registers know the next."""

from dataclasses import replace
from datetime import date

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.reader.sittings import parse_sittings
from daibiao.papers.reports.tests.renewal_helpers import sample_context

TITLE = "青山镇2024年人大工作总结\n"
HELD = (
    ("青山镇第十九届人民代表大会第四次会议", date(2024, 1, 9)),
    ("青山镇第十九届人民代表大会第五次会议", date(2025, 1, 8)),
)


def written(text: str, held: tuple[tuple[str, date], ...] = HELD) -> RenewedText:
    wanted_then = sample_context()
    return compose(
        plain_document(TITLE + text),
        replace(
            wanted_then,
            known=replace(
                wanted_then.known, sittings=tuple(parse_sittings((*one, 0) for one in held))
            ),
        ),
    )


def asked(report: RenewedText) -> bool:
    quotes = [finding.quote for finding in report.findings if finding.code == "R001"]
    return any("次会议" in quote for quote in (*quotes, *(place.text for place in report.open)))


def test_a_session_becomes_that_of_a_year_later_with_its_day() -> None:
    for old, new in (
        ("镇第十九届人民代表大会第四次会议以来，", "镇第十九届人民代表大会第五次会议以来，"),
        ("贯彻19届人大4次会议精神，", "贯彻19届人大5次会议精神，"),
        (
            "2024年1月9日在青山镇第十九届人民代表大会第四次会议上",
            "2025年1月8日在青山镇第十九届人民代表大会第五次会议上",
        ),
    ):
        report = written(old)
        assert report.text.startswith(f"青山镇2025年人大工作总结\n{new}")
        assert not asked(report)


def test_without_last_years_registers_the_next_in_number_is_taken_once_the_year_is_over() -> None:
    text = "镇第十九届人民代表大会第四次会议以来，"
    assert "第五次" in written(text, HELD[1:]).text
    twice = (*HELD[1:], ("青山镇第十九届人民代表大会第六次会议", date(2025, 8, 1)))
    assert "第四次" in written(text, twice).text


def test_session_older_than_the_registers_shifts_like_later_ones() -> None:
    days = (date(2024, 7, 1), date(2025, 1, 8), date(2025, 7, 2))
    held = tuple(
        (f"青山镇第十九届人民代表大会第{n}次会议", day)
        for n, day in zip("四五六", days, strict=True)
    )
    assert "第五次" in written("镇第十九届人民代表大会第三次会议以来，", held).text


def test_unknown_session_reference_is_unchanged_and_flagged() -> None:
    for text in (
        "镇第十九届人民代表大会第五次会议以来，",
        "县第十九届人民代表大会第四次会议以来，",
        "镇第十八届人民代表大会第四次会议以来，",
        "2024年8月9日在青山镇第十九届人民代表大会第四次会议上",
    ):
        report = written(text)
        assert text.partition("在")[2] in report.text.replace("【待核】", "")
        assert asked(report)
    half = ("青山镇第十九届人民代表大会第五次会议", date(2024, 8, 9))
    assert "第四次" in written("镇第十九届人民代表大会第四次会议以来，", (HELD[0], half)).text


def test_a_report_whose_title_has_no_year_says_it_in_its_opening() -> None:
    past = (
        "青山镇人大主席团工作报告\n——二〇二四年一月九日在青山镇第十九届人民代表大会第四次会议上\n"
        "各位代表：\n我向大会报告二〇二三年的工作和二〇二四年的安排。\n一、二〇二三年工作回顾\n"
    )
    wanted_then = replace(sample_context(), year=2024, cut_off=date(2024, 12, 20))
    known = replace(wanted_then.known, sittings=tuple(parse_sittings((*one, 0) for one in HELD)))
    lines = compose(plain_document(past), replace(wanted_then, known=known)).text.splitlines()
    assert lines[1] == "——二〇二五年一月八日在青山镇第十九届人民代表大会第五次会议上"
    assert lines[3:] == [
        "我向大会报告二〇二四年的工作和二〇二五年的安排【去年的事，请核】。",
        "一、二〇二四年工作回顾",
    ]
    # of a neighbour's report the session is asked about, though its name begins with the town's
    theirs = compose(
        plain_document(past.replace("青山镇", "青石镇")), wanted_then
    ).text.splitlines()[1]
    assert theirs.endswith("第十九届人民代表大会第四次会议【待核】上")


def test_an_anniversary_is_marked_and_not_rewritten() -> None:
    assert "建党103周年【去年的事，请核】" in written("庆祝建党103周年。").text
