"""An imported text is stored as it was written, in its own field."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from daibiao.core.places.models import Township
from daibiao.office.importing.actions import confirm, undo
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.records.matters.models import Letter, Opinion, Suggestion
from tests.support.desk import BY, codes, import_request, imported, office, problems, write_workbook

pytestmark = pytest.mark.django_db
OPINIONS = ("日期", "反映内容", "办理结果", "办结时间", "答复内容")
SUGGESTIONS = ("收到时间", "建议标题", "答复时间", "办理结果", "答复内容")
REPLIES = (
    "水泵夜里烧坏，值班人员并没有及时察觉。1月20日到现场查看，1月22日修好。今后加强巡查。",
    "2月18日到现场查看，2月25日路面修补完毕。今后加强养护；请群众监督。",
    "3月16日入户核实，3月20日上报。该户户主，男，1946年出生，符合条件。",
    "已清运。\n下一步每周清运２次，  清运率１００％。",
)
LIST = "1、路灯不亮；2、水渠淤堵；3、垃圾没人清。"


@pytest.fixture
def town() -> Township:
    return office()


def opinions_file(folder: Path, *rows: Sequence[str]) -> Path:
    """Each row is a content and its reply."""
    cells = [
        (f"2025-0{month}-15", content, "办结", f"2025-0{month + 1}-02", reply)
        for month, (content, reply) in enumerate(rows, 1)
    ]
    return write_workbook(folder / "意见.xlsx", "群众意见登记簿", OPINIONS, *cells)


def suggestion_file(folder: Path, reply: str) -> Path:
    row = ("2025-01-18", "关于整修山塘的建议", "2025-04-10", "A", reply)
    return write_workbook(folder / "建议.xlsx", "代表建议办理台账", SUGGESTIONS, row)


def contents() -> list[str]:
    return list(Opinion.objects.order_by("pk").values_list("content", flat=True))


def answered(town: Township, file: Path, answer: str) -> ImportVerdict:
    (question,) = problems(imported(town, file))
    request = import_request(town, file)
    return confirm(wish=replace(request, answers={("", "", 0, question.question): answer}), by=BY)


def test_a_reply_keeps_its_clauses_and_gives_no_names_or_dates(
    town: Township, tmp_path: Path
) -> None:
    verdict = imported(town, opinions_file(tmp_path, *(("停水。", reply) for reply in REPLIES)))
    assert not verdict.to_look_at
    stored = Opinion.objects.values_list("content", "answer", "speaker", "handed_over_on")
    assert list(stored) == [("停水。", reply, "", None) for reply in REPLIES]


@pytest.mark.slow
@pytest.mark.parametrize(
    "content",
    [
        "村道要修，理由如下：1、坑多；2、学生上学要走；3、去年摔过人。",
        "二组的路灯坏了半个月\n晚上老人出门不方便",
        "自来水经常发浑；水费也比去年贵了",
    ],
)
def test_only_numbered_items_may_be_several_opinions(
    town: Township, tmp_path: Path, content: str
) -> None:
    assert not imported(town, opinions_file(tmp_path, (content, ""))).to_look_at
    assert contents() == [content]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reply", "expected"),
    [("均已处理。", [LIST]), ("", ["路灯不亮", "水渠淤堵", "垃圾没人清"])],
)
def test_a_list_with_one_reply_is_one_opinion(
    town: Township, tmp_path: Path, reply: str, expected: list[str]
) -> None:
    file = opinions_file(tmp_path, (LIST, reply))
    imported(town, file, accept=True)
    assert contents() == expected
    assert "several_items_in_one_cell" not in codes(imported(town, file))
    assert contents() == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reply", "answer", "count"), [("均已处理。", "3", 3), ("", "照原样", 1), ("", "1", 1)]
)
def test_the_clerk_can_say_otherwise(
    town: Township, tmp_path: Path, reply: str, answer: str, count: int
) -> None:
    answered(town, opinions_file(tmp_path, (LIST, reply)), answer)
    assert len(contents()) == count


def test_a_cell_that_is_stored_in_parts_is_not_added_again(town: Township, tmp_path: Path) -> None:
    parts = ["自来水经常发浑", "水费也比去年贵了"]
    for content in parts:
        Opinion.objects.create(township=town, received_on=date(2025, 1, 15), content=content)
    imported(town, opinions_file(tmp_path, ("；".join(parts), "")), accept=True)
    assert contents() == parts


@pytest.mark.slow
def test_a_suggestions_reply_is_its_letter(town: Township, tmp_path: Path) -> None:
    reply = "我站高度重视，已完成清淤和坝体加固。"
    verdict = imported(town, suggestion_file(tmp_path, reply))
    suggestion = Suggestion.objects.get()
    assert (suggestion.content, suggestion.remark) == ("", "")
    assert suggestion.letters.get().words == reply
    assert imported(town, suggestion_file(tmp_path, reply)).counts["same"] == 1
    undo(batch=verdict.batch, by=BY)
    assert not Letter.objects.exists()


def test_a_file_changes_only_the_words_of_the_latest_letter(town: Township, tmp_path: Path) -> None:
    suggestion = Suggestion.objects.create(
        township=town, received_on=date(2025, 1, 18), title="关于整修山塘的建议"
    )
    Letter.objects.create(suggestion=suggestion, round=1, words="暂无资金。", signer="何志强")
    Letter.objects.create(suggestion=suggestion, round=2, words="已清游。", signer="曹玉梅")
    imported(town, suggestion_file(tmp_path, "已清淤。"))
    letters = Letter.objects.values_list("words", "signer")
    assert list(letters) == [("暂无资金。", "何志强"), ("已清淤。", "曹玉梅")]


@pytest.mark.slow
def test_a_closing_day_beats_the_wording_of_a_reply(town: Township, tmp_path: Path) -> None:
    replies = ("经查，目前正在治理之中，月底前完成。", "您好！我们将安排人员勘察。", *REPLIES[:2])
    rows = [
        (f"2025-0{month}-15", f"第{month}组的路灯不亮", reply, f"2025-0{month + 1}-02")
        for month, reply in enumerate(replies, 1)
    ]
    heading = ("日期", "反映内容", "答复情况", "办结日期")
    imported(town, write_workbook(tmp_path / "意见.xlsx", "群众意见登记簿", heading, *rows))
    stored = Opinion.objects.order_by("pk").values_list("answer", "result")
    assert [*stored] == [(reply, "closed") for reply in replies]
