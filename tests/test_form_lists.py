"""`report` fills a form's lists in both formats, and the importer reads them back the same."""

import argparse
import json
from pathlib import Path
from typing import Any

import openpyxl
import pytest
from django.db import transaction
from hypothesis import given, settings
from hypothesis import strategies as st

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.lib.refusal import Refused
from daibiao.ops.commands import report as command
from tests.support.builders import a_township
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.desk import imported
from tests.support.example_town import load_example_town

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FIELDS = {
    "性别": "sex",
    "出生年月": "birth",
    "民族": "ethnicity",
    "学历": "education",
    "党派": "party",
    "身份类别": "category",
    "联系电话": "phone",
}


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town(with_more_registers=True)


def fill(town: Township, form: Path, out: Path, *options: str) -> int:
    parser = argparse.ArgumentParser()
    command.add_arguments(parser)
    arguments = [str(form), "--town", town.code, "--year", "2026", "-o", str(out), *options]
    return command.run(parser.parse_args(arguments))


def saved_form(folder: Path, sketch: str, ending: str) -> Path:
    form = folder / f"表.{ending}"
    form.write_bytes(build_form(sketch, ending))
    return form


@pytest.mark.parametrize("ending", ENDINGS)
@settings(settings.get_profile("slow"))
@given(
    others=st.lists(st.sampled_from([*FIELDS]), min_size=3, unique=True), spare=st.integers(1, 4)
)
def test_a_list_read_back_by_the_importer_equals_the_records(
    town: Township,
    tmp_path_factory: pytest.TempPathFactory,
    ending: str,
    others: list[str],
    spare: int,
) -> None:
    folder, headings = tmp_path_factory.mktemp("list"), ["序号", "姓名", *others]
    sketch = f"代表名册\n{'|'.join(headings)}\n{spare_rows(spare, len(headings))}"
    out, fields = folder / f"代表名册.{ending}", ["name", *(FIELDS[one] for one in others)]
    assert fill(town, saved_form(folder, sketch, ending), out) == 0
    own = Person.objects.filter(township=town, mandates__level="township", mandates__ended_on=None)
    with transaction.atomic():
        other = a_township("bieshan", "别山镇")
        imported(other, out, accept=True)
        read_back = sorted(Person.objects.filter(township=other).values_list(*fields))
        transaction.set_rollback(True)
    assert read_back == sorted(own.values_list(*fields))


def test_both_formats_give_the_same_json(
    town: Township, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    sketch = "2026年代表之家统计表\n名称|接待群众（人次）|所在村组\n||\n合计||"
    results: list[dict[str, Any]] = []
    for ending in ENDINGS:
        form, out = saved_form(tmp_path, sketch, ending), tmp_path / f"out.{ending}"
        assert fill(town, form, out, "--json", "--accept-suggestions") == 1
        results.append(json.loads(capsys.readouterr().out))
        assert rows_in(out.read_bytes(), ending)[-1] == ["合计", "66", ""]
    word, excel = results
    assert (word.keys(), word["lists"], excel["layout"]) == (excel.keys(), excel["lists"], "own")
    assert sum(one["value"] for one in excel["bound"]) == 66
    assert [(one["text"], one["is_written"]) for one in excel["open"]] == [("“所在村组”一列", True)]
    guessed = openpyxl.load_workbook(tmp_path / "out.xlsx").worksheets[0]["C4"]
    assert (guessed.value, guessed.fill.fgColor.rgb) == ("茶山村", "FFFFFF00")


def test_each_home_gets_its_own_workbook_with_its_own_rows(town: Township, tmp_path: Path) -> None:
    sketch = "代表之家登记表\n联络站名称||负责人|\n接待情况\n序号|接待日期|接待人次|备注\n|||"
    fill(town, saved_form(tmp_path, sketch, "xlsx"), tmp_path / "各一份", "--each", "home")
    files = [rows_in(one.read_bytes(), "xlsx") for one in (tmp_path / "各一份").glob("*.xlsx")]
    visitors = {rows[0][1]: sum(int(row[2]) for row in rows[2:]) for rows in files}
    assert (visitors["东岭村代表之家"], sum(visitors.values())) == (27, 66)


def test_a_word_file_cannot_become_a_workbook(town: Township, tmp_path: Path) -> None:
    with pytest.raises(Refused, match="只有 Excel 的表"):
        fill(town, saved_form(tmp_path, "统计表\n项目|数量\n甲|", "docx"), tmp_path / "out.xlsx")
