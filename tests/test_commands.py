"""Every command runs in a fresh process, and so does the walk-through of examples/README.md.

Inside pytest Django is already set up, which hides a command that imports more than it declares.
Each module of `daibiao.ops.commands` needs a test here named `test_<module>`. To save time the
commands of the walk-through are not run again, and the others work on copies of its data folder.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from daibiao.office.importing.review.questions.question_workbook import ANSWER, HEADING, MESSAGE
from daibiao.ops.commands import COMMANDS
from daibiao.text.documents.reader import read
from tests.support.command_line import TIMEOUT, Installation, clean_environment
from tests.support.county_forms import build_form, rows_in, spare_rows
from tests.support.data_folders import demo_office, empty_office

PROJECT = Path(__file__).parent.parent
TOWN = ("--town", "qingsui")
TOWN_YEAR = (*TOWN, "--year", "2023")
UNWRITTEN = "导入的台账还有 1 行 没有写入（《代表建议办理台账.xls》），数字可能少了"


@dataclass(frozen=True)
class Walkthrough:
    """The folder in which the README's lines ran, and each line's standard output."""

    clone: Path
    outputs: dict[str, str]

    @property
    def data(self) -> Path:
        return self.clone / "var/trial"

    def output_of(self, fragment: str) -> str:
        (output,) = (text for line, text in self.outputs.items() if fragment in line)
        return output


def readme_lines(name: str) -> list[str]:
    """The commands in the README's last `sh` block, without the comment lines."""
    text = (PROJECT / name).read_text(encoding="utf-8")
    *_, block = re.findall(r"```sh\n(.*?)```", text, re.DOTALL)
    return [line for line in block.splitlines() if line and not line.startswith("#")]


def health(port: int) -> Any:
    with closing(HTTPConnection("127.0.0.1", port, timeout=TIMEOUT)) as connection:
        connection.request("GET", "/healthz")
        return json.load(connection.getresponse())


@pytest.fixture(scope="module")
def readme(tmp_path_factory: pytest.TempPathFactory) -> Walkthrough:
    """Run the block in one shell, in a stand-in for a clone that is already installed."""
    clone = tmp_path_factory.mktemp("clone")
    (clone / ".venv").symlink_to(sys.prefix)
    for folder in ("examples", "tests", "tools"):
        (clone / folder).symlink_to(PROJECT / folder)
    (clone / "script").mkdir()
    (clone / "script/server").symlink_to("/bin/true")  # installing takes minutes
    lines = readme_lines("examples/README.md")
    script = "".join(f"{line}\nprintf '\\0%s\\0' $?\n" for line in lines)
    result = subprocess.run(  # noqa: S603 - our own README
        ["/bin/bash", "-c", script],
        cwd=clone,
        env=clean_environment() | {"PATH": os.defpath},
        capture_output=True,
        text=True,
        timeout=TIMEOUT,
        check=True,
    )
    parts = result.stdout.split("\0")[:-1]
    for line, code in zip(lines, parts[1::2], strict=True):
        has_findings = line.startswith(("daibiao import", "daibiao draft", "daibiao report"))
        assert int(code) == (1 if has_findings else 0), f"{line}\n{result.stderr}"
    return Walkthrough(clone, dict(zip(lines, parts[::2], strict=True)))


@pytest.fixture
def office(readme: Walkthrough, tmp_path: Path) -> Installation:
    return Installation(shutil.copytree(readme.data, tmp_path / "data"))


@pytest.fixture
def empty(tmp_path: Path) -> Installation:
    return Installation(empty_office(tmp_path / "data"))


@pytest.fixture
def no_database(tmp_path: Path) -> Iterator[Installation]:
    """For commands that need no data folder and must not create one."""
    yield Installation(tmp_path / "absent")
    assert not (tmp_path / "absent").exists()


@pytest.fixture
def text(tmp_path: Path) -> Path:
    file = tmp_path / "汇报.txt"
    file.write_text("全年化解矛盾纠纷99起。建成代表之家XX个。", encoding="utf-8")
    return file


@pytest.fixture(scope="module")
def backup(readme: Walkthrough, tmp_path_factory: pytest.TempPathFactory) -> Any:
    folder = tmp_path_factory.mktemp("backup")
    office = Installation(shutil.copytree(readme.data, folder / "data"))
    return office.json("backup", folder / "qingsui.backup")


@pytest.fixture(scope="module")
def server(
    readme: Walkthrough, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[Installation, int]]:
    office = Installation(shutil.copytree(readme.data, tmp_path_factory.mktemp("server") / "data"))
    with office.serving() as port:
        yield office, port


def test_every_command_has_a_case() -> None:
    modules = [command.path.rpartition(".")[2].rstrip("_") for command in COMMANDS]
    assert [module for module in modules if f"test_{module}" not in globals()] == []


def test_both_readmes_give_the_same_commands() -> None:
    assert readme_lines("README.en.md") == readme_lines("README.md")


@pytest.mark.slow
def test_the_readme_gets_every_figure_right(readme: Walkthrough) -> None:
    assert "数字 217／217 对" in readme.output_of("compare_figures")


@pytest.mark.slow
def test_the_readme_writes_only_into_its_own_folder(readme: Walkthrough) -> None:
    assert {path.name for path in readme.clone.iterdir()} == {
        ".venv",
        "examples",
        "script",
        "tests",
        "tools",
        "var",
    }
    assert list((readme.clone / "var").iterdir()) == [readme.data]


@pytest.mark.slow
def test_init(readme: Walkthrough) -> None:
    assert readme.output_of("daibiao init") == f"数据库已就绪：{readme.data}\n"


@pytest.mark.slow
def test_town(readme: Walkthrough) -> None:
    assert readme.output_of("daibiao town") == "已建立青穗镇，代码 qingsui。\n"


@pytest.mark.slow
def test_import(readme: Walkthrough) -> None:
    assert "存疑29，有错1" in readme.output_of("--problems")
    assert "存疑0，有错1" in readme.output_of("--commit")


@pytest.mark.slow
def test_figures(readme: Walkthrough, office: Installation) -> None:
    document = json.loads((readme.data / "figures.json").read_text(encoding="utf-8"))
    assert document["unwritten"] == {"rows": 1, "sheets": 0, "files": ["代表建议办理台账.xls"]}
    assert office.run("figures", *TOWN_YEAR, "--code", "homes.built").endswith(f"{UNWRITTEN}\n")


@pytest.mark.slow
def test_rows(readme: Walkthrough) -> None:
    assert "矛盾纠纷排查化解台账2023.xlsx 纠纷台账 第32行" in readme.output_of("daibiao rows")


@pytest.mark.slow
def test_draft(readme: Walkthrough) -> None:
    assert "上滩村蓄水池渗漏，12户吃水困难" in read(readme.data / "工作报告.docx")


@pytest.mark.slow
def test_a_street_writes_no_report_of_a_presidium(office: Installation, tmp_path: Path) -> None:
    office.run("town", "城关街道", "--code", "chengguan")
    draft = ("--town", "chengguan", "--year", "2023", "-o", tmp_path / "报告.txt")
    office.run("draft", "presidium", *draft, code=2)
    assert not (tmp_path / "报告.txt").exists()


@pytest.mark.slow
def test_draft_list(no_database: Installation) -> None:
    forms = no_database.json("draft", "--list")["forms"]
    assert "presidium" in {form["slug"] for form in forms}


@pytest.mark.slow
def test_report(readme: Walkthrough) -> None:
    assert "取自台账的数字 10 处，还空着 0 处" in readme.output_of("daibiao report")
    assert UNWRITTEN in readme.output_of("daibiao report")
    report = read(readme.data / "汇报.docx")
    assert report.startswith("青穗镇2023年人大工作汇报")
    assert "14场次" in report
    assert "XX" not in report


@pytest.mark.slow
def test_slots(no_database: Installation, text: Path) -> None:
    slots = no_database.json("slots", text)["slots"]
    assert {slot["text"]: slot["figure"] for slot in slots} == {
        "99起": "disputes.settled",
        "XX个": "homes.built",
    }


@pytest.mark.slow
def test_collect(no_database: Installation, tmp_path: Path) -> None:
    headings = "序号|乡镇|建议标题"
    form, answer, out = (tmp_path / f"{name}.xlsx" for name in ("空表", "青山镇", "汇总"))
    form.write_bytes(build_form(f"建议汇总表\n{headings}\n{spare_rows(2, 3)}", "xlsx"))
    answer.write_bytes(build_form(f"建议汇总表\n{headings}\n1||修路", "xlsx"))
    assert no_database.json("collect", form, answer, "-o", out)["rows"] == 1
    assert rows_in(out.read_bytes(), "xlsx")[1] == ["1", "青山镇", "修路"]


@pytest.mark.slow
def test_proofread(no_database: Installation, text: Path) -> None:
    findings = no_database.json("proofread", text, code=1)["findings"]
    assert [(found["code"], found["quote"]) for found in findings] == [("P101", "XX个")]


@pytest.mark.slow
def test_proofread_town(office: Installation, text: Path) -> None:
    findings = office.json("proofread", text, *TOWN_YEAR, code=1)["findings"]
    assert ("N101", "99起") in [(found["code"], found["quote"]) for found in findings]


@pytest.mark.slow
def test_verify(office: Installation, text: Path, tmp_path: Path) -> None:
    annotated = tmp_path / "批注.docx"
    result = office.json("verify", text, *TOWN_YEAR, "-o", annotated, code=1)
    assert result["sentences"][0]["text"] == "全年化解矛盾纠纷99起。"
    with ZipFile(annotated) as parts:
        assert "99" in parts.read("word/comments.xml").decode()


@pytest.mark.slow
def test_second_look(no_database: Installation) -> None:
    assert no_database.json("second-look") == {"ready": False, "file": None}


@pytest.mark.slow
def test_election_days(no_database: Installation) -> None:
    assert no_database.json("election-days", "2027-01-20")["born_until"] == "2009-01-20"


@pytest.mark.slow
def test_registers(no_database: Installation) -> None:
    first = no_database.json("registers")["registers"][0]
    assert (first["slug"], first["name"]) == ("deputies", "代表名册")


@pytest.mark.slow
def test_towns(office: Installation) -> None:
    assert office.run("towns") == "qingsui\t青穗镇\n"


@pytest.mark.slow
def test_account(office: Installation) -> None:
    account = office.json("account", "maxiaoyun", *TOWN)
    assert (account["login"], account["role"]) == ("maxiaoyun", "clerk")
    assert account["password"]


@pytest.mark.slow
def test_undo_import(office: Installation) -> None:
    assert office.json("undo-import", "1") == {"batch": 1, "town": "qingsui", "undone": True}


@pytest.mark.slow
def test_words(empty: Installation, tmp_path: Path) -> None:
    """An answer that ends with 以后都这样 teaches a word."""
    town = PROJECT / "tests/samples/registers/dev/qingsui/town.json"
    empty.run("town", "--from", town, "--code", "qingsui")
    file, asked = tmp_path / "群众意见.csv", tmp_path / "疑问.xlsx"
    file.write_text("日期,反映人,反映内容,办理结果\n2023.3.4,孙一,渠道淤堵,甲乙", encoding="utf-8")
    empty.run("import", file, *TOWN_YEAR, "--problems", asked, code=1)
    questions = load_workbook(asked)
    for row in questions.worksheets[0].iter_rows():
        if "甲乙" in str(row[HEADING.index(MESSAGE)].value):
            row[HEADING.index(ANSWER)].value = "办结，以后都这样"
    questions.save(asked)
    empty.run("import", file, *TOWN_YEAR, "--answers", asked, "--commit")
    words = empty.json("words", *TOWN)["words"]
    assert [(word["written"], word["means"]) for word in words] == [("甲乙", "办结")]


@pytest.mark.slow
def test_demo(tmp_path: Path) -> None:
    # The cached folder was itself filled by `daibiao demo` in a subprocess.
    office = Installation(demo_office(tmp_path / "data"))
    assert office.json("demo", "--towns", "1", "--years", "1")["town"] == "qingshan"


@pytest.mark.slow
def test_export(office: Installation, tmp_path: Path) -> None:
    file = tmp_path / "意见.xlsx"
    assert "群众意见登记簿132行" in office.run("export", "opinions", *TOWN_YEAR, "-o", file)
    assert load_workbook(file).active.max_row > 132


@pytest.mark.slow
def test_archive(office: Installation, tmp_path: Path) -> None:
    file = tmp_path / "档案.zip"
    office.run("archive", *TOWN, "--from", "2023", "--to", "2023", "-o", file)
    with ZipFile(file) as archive:
        assert any(name.endswith("2023年/群众意见登记簿.xlsx") for name in archive.namelist())


@pytest.mark.slow
@pytest.mark.needs("fonts")
def test_binder(office: Installation, tmp_path: Path) -> None:
    file = tmp_path / "迎检.pdf"
    printed = office.run("binder", *TOWN_YEAR, "--home", "双峪村", "-o", file, code=1)
    assert "项材料不足" in printed
    assert file.read_bytes().startswith(b"%PDF")


@pytest.mark.slow
@pytest.mark.needs("fonts")
def test_board(office: Installation, tmp_path: Path) -> None:
    file = tmp_path / "展板.pdf"
    assert "群众意见办理第1版" in office.run("board", "双峪村", *TOWN, "-o", file)
    assert file.read_bytes().startswith(b"%PDF")


@pytest.mark.slow
def test_paste(office: Installation, tmp_path: Path) -> None:
    file = tmp_path / "通知.txt"
    file.write_text("通知：明天上午9点在双峪村集合，视察河道治理。", encoding="utf-8")
    proposal = office.json("paste", file, *TOWN, "--as-of", "2023-05-10")
    assert [proposal[key] for key in ("register", "date", "place", "title", "planned")] == [
        "inspections",
        "2023-05-11",
        "双峪村",
        "视察河道治理",
        True,
    ]


@pytest.mark.slow
def test_backup(backup: Any) -> None:
    with ZipFile(backup["file"]) as archive:
        assert b"qingsui" in archive.read("tables/places_township.jsonl")


@pytest.mark.slow
def test_restore(backup: Any, tmp_path: Path) -> None:
    restored = Installation(tmp_path / "data").json("restore", backup["file"])
    assert (restored["rows"], restored["closed_id_numbers"]) == (backup["rows"], 48)


@pytest.mark.slow
def test_join(backup: Any, empty: Installation) -> None:
    preview = empty.json("join", backup["file"])
    assert (preview["town"], preview["county"], preview["committed"]) == ("青穗镇", "拟远县", False)


@pytest.mark.slow
def test_key(office: Installation) -> None:
    assert office.json("key") == {"numbers": 48, "closed": 0, "has_key": True, "printed_at": None}


@pytest.mark.slow
def test_doctor(empty: Installation) -> None:
    assert empty.json("doctor")["ok"] is True


@pytest.mark.slow
def test_tick(empty: Installation) -> None:
    assert {duty["failed"] for duty in empty.json("tick")["done"]} == {""}
    assert len(list(empty.data.glob("backups/*.backup"))) == 1


@pytest.mark.slow
def test_serve(server: tuple[Installation, int]) -> None:
    _, port = server
    assert health(port)["ok"] is True


@pytest.mark.slow
def test_open(server: tuple[Installation, int]) -> None:
    office, port = server
    assert f"http://127.0.0.1:{port}/" in office.run("open", "--no-browser", "--port", str(port))


@pytest.mark.slow
def test_serve_after_init(tmp_path: Path) -> None:
    with Installation(tmp_path / "data").serving("--init") as port:
        assert health(port)["ok"] is True
