"""Each answer on a blank or a value, and what it does to a stored paper."""

from typing import Any

import pytest

from daibiao.core.places.models import Township
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.borrowed_sentences import borrowed_rows, take_alternative
from daibiao.papers.reports.editing.sentence_facts import choose_link
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.borrowed_answers import keep_words
from daibiao.papers.reports.filling.value_answers import TableAnswers, take_answers
from daibiao.papers.reports.links import Link, LinkAuthor
from daibiao.papers.reports.models import KeptFinding, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoKind, list_todos
from daibiao.papers.reports.review.value_choices import answers_for
from daibiao.papers.reports.review.value_rows import RowGone, ValueRow
from daibiao.papers.reports.tests.drafting import signed, text_of
from daibiao.papers.reports.tests.small_town import TITLE, YEAR, recorded_town, template, town
from tests.support.builders import OPERATOR

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db


def paper(town: Township, words: str, **more: Any) -> Report:
    return template(ReportScope(town, YEAR), TITLE + words, **more)


def rows(report: Report) -> list[ValueRow]:
    report.refresh_from_db()
    return [row for row in review_of(report).rows if not row.is_routine]


def states(report: Report) -> list[tuple[str, str]]:
    return [(row.words, row.state.label) for row in rows(report)]


def press(report: Report, **answers: Any) -> int:
    sent = TableAnswers(version=report.version, **answers)
    return take_answers(report=report, answers=sent, by=OPERATOR)


def test_the_rows_that_need_her_come_first_and_a_wrong_number_is_corrected(town: Township) -> None:
    words = "有镇人大代表3名。召开人代会XX次。收到代表建议9件。新修水渠XX公里，栽树80棵。"
    report = paper(town, words)
    assert states(report) == [
        ("9件", "不符"),
        ("XX公里", "待填"),
        ("3名", "一致"),
        ("2次", "已填上"),
        ("80棵", "没能核对"),
    ]
    table, (wrong, blank, *_) = review_of(report), rows(report)
    assert (blank.before, blank.after) == ("新修水渠", "，栽树80棵")
    assert [one.kind for one in list_todos(table)] == [TodoKind.ERROR, TodoKind.BLANK]
    counts = table.counts
    assert (counts.differing, counts.not_compared, counts.filled) == (1, 1, 1)
    assert press(report, corrected=wrong.span, typed={blank.span: " 2.5 "}) == 2
    assert text_of(report) == TITLE + (
        "有镇人大代表3名。召开人代会2次。收到代表建议4件。新修水渠2.5公里，栽树80棵。"
    )
    assert rows(report)[2].earlier == "9件"


def test_a_live_number_that_was_typed_over_is_live_again_once_corrected(town: Township) -> None:
    report = paper(town, "收到代表建议XX件。")
    filled = draft_of_report(report)
    (placed,) = filled.chips
    typed = filled.changed(placed.start, placed.end, ["9"])
    save_text(report=report, version=report.version, draft=typed, by=OPERATOR)
    (wrong,) = rows(report)
    press(report, corrected=wrong.span)
    assert draft_of_report(report) == filled


def test_under_a_caption_of_another_year_a_cell_is_offered_by_all_its_headings(
    town: Township,
) -> None:
    table = "一、2024年人大代表构成情况\n代表层级\t男\t女\n镇人大代表\t__\t__"
    firsts = [row.offers[0] for row in rows(paper(town, f"收到代表建议4件。\n{table}"))[:2]]
    assert ["性别为男" in firsts[0].recorded, "性别为女" in firsts[1].recorded] == [True, True]
    assert not any(offer.is_likely for offer in firsts)


def test_a_typed_number_is_offered_to_the_next_paper_but_a_plans_is_not(town: Township) -> None:
    words = "新修水渠XX公里。\n二、明年的打算\n计划栽树XX棵。"
    first = paper(town, words)
    press(first, typed={row.span: "7" for row in rows(first)})
    offers = [row.offers for row in rows(paper(town, words))]
    assert [[(one.words, one.chosen_before, one.is_likely) for one in own] for own in offers] == [
        [("7公里", "上次填的", True)],
        [],
    ]


def test_a_choice_fills_the_blank_and_once_signed_settles_the_next_paper(town: Township) -> None:
    report = paper(town, "好点子有XX件。")
    press(report, chosen={rows(report)[0].span: "=suggestions.received"})
    assert states(report) == [("4件", "已填上")]
    press(report, chosen={rows(report)[0].span: "=suggestions.in_session"})
    assert text_of(paper(town, "好点子有XX件。")) == f"{TITLE}好点子有XX件。"

    signed(report)
    later = paper(town, "好点子有XX件。")
    assert text_of(later) == f"{TITLE}好点子有4件。"


def test_a_day_is_taken_from_the_record_that_she_presses(town: Township) -> None:
    report = paper(town, "X月X日，大家聚在一起。")
    (row,) = rows(report)
    table = review_of(report)
    assert row.place
    answers = answers_for("第八次会议", row.place, table)
    (operand,) = answers.offers[0].link.operands
    press(report, chosen={row.span: f"={operand.key} {operand.selector}"})
    assert text_of(report) == f"{TITLE}9月9日，大家聚在一起。"


def test_a_cell_is_named_by_its_heading_and_a_doubt_has_its_words(town: Township) -> None:
    report = paper(town, "开展“夜访”活动。\n村\t甲项\t乙项\n柳湾村\t__\t__")
    assert [row.heading for row in rows(report) if row.words == "__"] == ["甲项", "乙项"]
    doubted = list_todos(review_of(report))[0]
    assert (doubted.kind, text_of(report)[slice(*doubted.spans[0])]) == (TodoKind.BORROWED, "夜访")


def test_no_such_record_empties_a_filled_blank(town: Township) -> None:
    report = paper(town, "收到代表建议XX件。")
    press(report, chosen={rows(report)[0].span: "none"})
    (row,) = rows(report)
    assert (row.words, row.why, row.offers) == ("XX件", "台账里没有（人工选定）", ())


@pytest.mark.slow
def test_a_blank_is_left_as_it_is_and_opened_again(town: Township) -> None:
    report = paper(town, "新修水渠XX公里。")
    span = rows(report)[0].span
    press(report, left=[span])
    assert (states(report), [*list_todos(review_of(report))]) == ([("XX公里", "留空")], [])
    assert not rows(report)[0].can_be_linked
    press(report, reopened=span)
    assert states(report) == [("XX公里", "待填")]
    assert rows(report)[0].can_be_linked


def test_last_years_number_is_kept_without_its_mark(town: Township) -> None:
    report = template(ReportScope(town, YEAR), "青山镇2024年人大工作总结\n共有水渠12公里。")
    (row,) = (row for row in rows(report) if row.is_marked)
    with pytest.raises(RowGone):
        press(report, left=[row.span])
    press(report, kept=row.span)
    assert text_of(report).startswith(f"{TITLE}共有水渠12公里")
    assert "【待核】" not in text_of(report)


def test_an_answer_that_does_not_fit_its_row_changes_nothing(town: Township) -> None:
    report = paper(town, "新修水渠XX公里。有镇人大代表3名。")
    blank, right = (row.span for row in rows(report))
    for answers in (
        {"typed": {"0-1": "5"}},
        {"typed": {right: "5"}},
        {"left": [right]},
        {"kept": blank},
        {"corrected": right},
        {"chosen": {blank: "an offer that has gone"}},
        {"chosen": {blank: "=suggestions.received"}},
    ):
        with pytest.raises(RowGone):
            press(report, **answers)
    stale = TableAnswers(version=report.version - 1, typed={blank: "5"})
    with pytest.raises(DraftConflict):
        take_answers(report=report, answers=stale, by=OPERATOR)
    assert text_of(report) == f"{TITLE}新修水渠XX公里。有镇人大代表3名。"


@pytest.mark.slow
def test_a_borrowed_sentence_is_deleted_and_another_is_kept(town: Township) -> None:
    report = paper(town, "开展“夜访百家”活动。开展党史学习教育。依法履职。")
    named, ended = borrowed_rows(report, review_of(report))
    assert [(one.start, one.is_out_of_date) for one in (named, ended)] == [
        (len(TITLE), False),
        (len(f"{TITLE}开展“夜访百家”活动。"), True),
    ]
    (deletion,) = (one for one in ended.alternatives if one.label == "删去这一句")
    take_alternative(report=report, choice=deletion.key, by=OPERATOR)
    assert text_of(report) == f"{TITLE}开展“夜访百家”活动。依法履职。"
    keep_words(report=report, identities=named.identities.split(), by=OPERATOR)
    assert text_of(report) == f"{TITLE}开展“夜访百家”活动。依法履职。"
    assert [one.quote for one in KeptFinding.objects.filter(report=report)] == ["夜访百家"]
    assert borrowed_rows(report, review_of(report)) == []
    with pytest.raises(RowGone):
        take_alternative(report=report, choice=deletion.key, by=OPERATOR)
    with pytest.raises(RowGone):
        keep_words(report=report, identities=named.identities.split(), by=OPERATOR)


def test_keeping_a_borrowed_name_takes_last_years_mark_off_its_sentence(town: Township) -> None:
    words = "青山镇2024年人大工作总结\n5月，开展了“夜访百家”活动。6月，代表们视察了水库。"
    report = template(ReportScope(town, YEAR), words)
    before = text_of(report)
    mark = "【去年的事，请核】"
    assert before.count(mark) == 2
    (row,) = borrowed_rows(report, review_of(report))
    keep_words(report=report, identities=row.identities.split(), by=OPERATOR)
    assert text_of(report) == before.replace(mark, "", 1)


@pytest.mark.parametrize(("typed", "left"), [("", "XX件"), ("7", "7件")])
def test_a_number_typed_over_a_choice_outlasts_its_link(
    town: Township, typed: str, left: str
) -> None:
    report = paper(town, "甲类的有XX件。")
    press(report, chosen={rows(report)[0].span: "=suggestions.received "})
    if typed:
        press(report, typed={rows(report)[0].span: typed})
    place = rows(report)[0].place
    value = (place.sentence.identity, place.mention.start)
    link = Link(LinkAuthor.CLERK)
    choose_link(report=report, version=report.version, by=OPERATOR, value=value, link=link)
    assert text_of(report).endswith(f"甲类的有{left}。")
