"""Townships' lists are joined into the county's form, however they were changed on the way."""

import io
import json
from pathlib import Path

import openpyxl
import pytest

from daibiao.county.lists.answers import ListAnswer, read_answer
from daibiao.county.lists.form import ListForm, TownRows
from daibiao.county.lists.senders import find_sender
from daibiao.lib.refusal import Refused
from daibiao.ops.cli import main
from daibiao.papers.reports.drafts.parsing import parse_file
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows

HEADINGS = "序号|乡镇|建议标题|涉及人数"
SKETCH = f"建议汇总表\n填报单位：\n{HEADINGS}\n{spare_rows(3, 4)}\n合计|<|<|\n填表人："
FORM = ListForm.read(build_form(SKETCH, "xlsx"))
ROAD, LAMP = ["", "", "修路", "12"], ["", "", "装路灯", "3"]
TOWNS = ["青山镇", "南青山镇", "柳溪乡"]


def answer_of(sketch: str, ending: str = "xlsx", form: ListForm = FORM) -> ListAnswer:
    return read_answer(form, f"表.{ending}", build_form(sketch, ending))


@pytest.mark.parametrize(
    ("sketch", "rows", "notes"),
    [
        (f"表\n{HEADINGS}\n||修路|12\n|||\n3|||\n||装路灯|3", [ROAD, LAMP], []),
        ("附件\n表\n说明\n涉及人数（人）|建议 标题\n12|修路", [ROAD], []),
        (f"表\n{HEADINGS}\n例|某镇|修桥|1\n||修路|12\n合 计|||12\n填表人：张|||", [ROAD], []),
        (f"表\n{HEADINGS}\n||修路|12\n填表人：\n表\n{HEADINGS}\n||装路灯|3", [ROAD, LAMP], []),
        (f"表\n{HEADINGS}\n1||无|", [], []),
        (f"表\n{HEADINGS}\n1||单位：门前修路|", [["1", "", "单位：门前修路", ""]], []),
        (f"表\n{HEADINGS}\n||修路|12\n||装路灯|^", [ROAD, ["", "", "装路灯", ""]], []),
        (f"表\n{HEADINGS}|经办人\n||修路|12|张", [ROAD], ["多了“经办人”一列，没有汇总进来"]),
        (f"表\n{HEADINGS}|经办人\n||修路|12|", [ROAD], []),
        (
            "表\n序号|乡镇|建议标题\n||修路",
            [["", "", "修路", ""]],
            ["少了“涉及人数”一列，这一列空着"],
        ),
    ],
)
def test_only_records_are_read_each_by_its_headings(
    sketch: str, rows: list[list[str]], notes: list[str]
) -> None:
    answer = answer_of(sketch)
    assert (answer.rows, answer.notes) == (rows, notes)


@pytest.mark.parametrize("ending", ENDINGS)
def test_like_headings_are_told_apart_by_those_above_them(ending: str) -> None:
    form = ListForm.read(
        build_form(f"表\n姓名|培训|<|视察|<\n^|次|天|次|天\n{spare_rows(2, 5)}", "xlsx")
    )
    answer = answer_of("表\n姓名|视察|<|培训|<\n^|次|天|次|天\n周林|1|2|3|4", ending, form)
    assert answer.rows == [["周林", "3", "4", "1", "2"]]


PROJECTS = "项目表\n单位：万元\n序号|项目名称|责任单位|总投资|已完工\n||||\n||||\n合计|<|<||"


@pytest.mark.parametrize("ending", ENDINGS)
@pytest.mark.parametrize(
    ("above", "heading", "cells", "amounts", "notes"),
    [
        ("单位：万元", "总投资", "12.50 1,200 30万元 8000元", "12.5 1200 30 0.8", []),
        ("单位：元", "总投资", "150000 3万", "15 3", ["“总投资”是按元填的，已换成万元"]),
        ("单位：万元", "总投资（元）", "80000", "8", ["“总投资”是按元填的，已换成万元"]),
        ("表", "总投资", "7 约30", "7 约30", ["“总投资”里的“约30”不是一个数，合计不全"]),
        ("表", "投资额", "7", "7", ["“投资额”一列当作“总投资”汇总，请核对"]),
        ("表", "总投资", "10 20 合计47", "10 20", ["“总投资”的合计写的是47，各行加起来是30"]),
        ("表", "总投资", "", "", ["一行也没有填，也没有写“无”"]),
    ],
)
def test_amounts_are_read_in_the_forms_unit(
    ending: str, above: str, heading: str, cells: str, amounts: str, notes: list[str]
) -> None:
    rows = [
        f"合计|||{cell[2:]}|" if cell.startswith("合计") else f"1|修路|水利站|{cell}|"
        for cell in cells.split()
    ]
    sketch = "\n".join([above, f"序号|项目名称|责任单位|{heading}|已完工", *rows, "||||"])
    answer = answer_of(sketch, ending, ListForm.read(build_form(PROJECTS, "xlsx")))
    assert ([row[3] for row in answer.rows], answer.notes) == (amounts.split(), notes)


@pytest.mark.parametrize("ending", ENDINGS)
def test_ticks_are_counted_and_the_table_says_whose_its_rows_are(ending: str) -> None:
    done, begun = ["", "修路", "", "1.5", "√"], ["", "打井", "", "2", ""]
    answers = [TownRows("青山镇", [done, begun]), TownRows("柳溪乡", [done])]
    joined = ListForm.read(build_form(PROJECTS, ending)).joined(answers, refused=["表2.docx"])
    assert rows_in(joined, ending)[-1][3:] == ["5", "2"]
    remarks = "注：第1至2行为青山镇，第3行为柳溪乡。\n没有汇总的文件：表2.docx\n"
    assert parse_file(joined).text.endswith(remarks)


def test_a_word_file_names_its_township_above_its_table() -> None:
    answer = answer_of(f"表\n填报单位（盖章）：柳溪乡人大主席团\n{HEADINGS}\n||修路|12", "docx")
    assert find_sender(answer, TOWNS) == "柳溪乡"


def test_hidden_rows_are_named_and_a_foreign_table_is_refused() -> None:
    book = openpyxl.load_workbook(
        io.BytesIO(build_form(f"{HEADINGS}\n||修路|12\n||修桥|1", "xlsx"))
    )
    book.worksheets[0].row_dimensions[3].hidden = True
    book.save(file := io.BytesIO())
    answer = read_answer(FORM, "表.xlsx", file.getvalue())
    assert (answer.rows, answer.notes) == ([ROAD], ["有1行被隐藏或筛选掉了，没有计入"])
    with pytest.raises(Refused, match="找不到下发的表头"):
        answer_of("表\n序号|乡镇|亩数|作物\n1||3|玉米")


@pytest.mark.parametrize(
    ("senders", "known", "town"),
    [
        (["青山镇人大主席团", "表.xlsx"], [], "青山镇"),
        (["2026年云岭县柳溪乡汇总表.xlsx"], [], "柳溪乡"),
        (["附件2-城关街道.docx"], [], "城关街道"),
        (["南青山镇.xlsx"], TOWNS, "南青山镇"),
        (["柳溪(1).xlsx"], TOWNS, "柳溪乡"),
        (["2026年各乡镇汇总表.xlsx"], [], "看不出"),
        (["白石镇.xlsx"], TOWNS, "看不出"),
        (["青山镇", "柳溪乡.xlsx"], TOWNS, "又写着青山镇，又写着柳溪乡"),
    ],
)
def test_a_file_names_one_township(senders: list[str], known: list[str], town: str) -> None:
    try:
        found = find_sender(ListAnswer(senders=senders), known)
    except Refused as error:
        found = str(error)[: len(town)]
    assert found == town


@pytest.mark.parametrize(
    ("headings", "is_list"),
    [
        (HEADINGS, True),
        ("序号|乡镇|姓名|性别", True),
        ("序号|乡镇|接待（人次）|备注", False),
        ("单位|接待（人次）|填报人|联系电话", False),
    ],
)
def test_a_table_of_figures_is_no_list(headings: str, *, is_list: bool) -> None:
    form = ListForm.read(build_form(f"表\n{headings}\n{spare_rows(3, 4)}", "xlsx"))
    assert form.lists_records == is_list


@pytest.mark.parametrize("ending", ENDINGS)
def test_rows_are_numbered_through_and_totalled(ending: str) -> None:
    form = ListForm.read(build_form(SKETCH, ending))
    formula = ["7", "柳溪", "=1+1", ""]
    answers = [TownRows("青山镇", [ROAD, LAMP, ROAD]), TownRows("柳溪乡", [formula])]
    joined = form.joined(answers, ["白石镇"])
    *rows, total = rows_in(joined, ending)[1:]
    assert rows == [
        ["1", "青山镇", "修路", "12"],
        ["2", "青山镇", "装路灯", "3"],
        ["3", "青山镇", "修路", "12"],
        ["4", "柳溪", "=1+1", ""],
    ]
    assert total[-1] == "27"
    assert parse_file(joined).text.endswith("未报：白石镇\n填表人：\n")


@pytest.mark.slow
def test_the_command_joins_what_it_can_read_and_names_the_rest(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("daibiao.ops.cli.use_utf8", lambda: None)
    files = {
        "空表.xlsx": FORM.upload.package,
        "柳溪乡.docx": build_form(f"表\n{HEADINGS}\n1||装路灯|3", "docx"),
        "a.xlsx": build_form(f"填报单位：青山镇\n{HEADINGS}\n1||修路|12", "xlsx"),
        "南青山镇.xlsx": b"PK",
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    paths, out = [str(tmp_path / name) for name in files], tmp_path / "汇总.xlsx"
    assert main(["collect", *paths, "-o", str(out), "--towns", "、".join(TOWNS), "--json"]) == 1
    result = json.loads(capsys.readouterr().out)
    assert (result["missing"], [one["file"] for one in result["refused"]]) == (
        ["南青山镇"],
        paths[3:],
    )
    assert [row[1] for row in rows_in(out.read_bytes(), "xlsx")[1:3]] == ["青山镇", "柳溪乡"]
    assert main(["collect", *paths[:3], "-o", str(out)]) == 0
    assert main(["collect", *paths[:3], "-o", paths[0]]) == 2
