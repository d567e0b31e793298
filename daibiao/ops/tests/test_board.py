"""`daibiao board`: one file and one edition, or neither."""

from collections import Counter
from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest

from daibiao.core.places.models import Home
from daibiao.lib.refusal import Refused
from daibiao.ops.commands import board
from daibiao.ops.parser import Parser
from daibiao.records.homes.models import BoardPrint
from tests.support.builders import a_home, a_township

pytestmark = pytest.mark.django_db


def run(*argv: str) -> int:
    parser = Parser("daibiao", "")
    board.add_arguments(parser)
    return board.run(parser.parse_args(argv))


def test_board_command_writes_the_file_and_prints_the_edition(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    Home.objects.filter(pk=a_home(a_township()).pk).update(opened_on=date(2026, 3, 1))
    out = tmp_path / "board.pdf"
    for size in ("80x120", "a3"):
        assert (
            run("柳湾村", "--town", "qingshan", "--year", "2025", "-o", str(out), "--size", size)
            == 0
        )
    assert out.read_bytes().startswith(b"%PDF")
    printed = capsys.readouterr()
    assert printed.out.count("群众意见办理第1版") == 2
    assert "DAIBIAO_ADDRESS" in printed.err
    assert "2026年挂牌" in printed.err


@pytest.mark.slow
def test_a_zip_is_the_whole_set_without_the_boards_left_out(tmp_path: Path) -> None:
    a_home(a_township())
    out = tmp_path / "set.zip"
    run("柳湾村", "--town", "qingshan", "--year", "2026", "--without", "opinions", "-o", str(out))
    with ZipFile(out) as files:
        folders = Counter(name.rpartition("/")[0] for name in files.namelist())
    assert folders == {"展板": 2, "": 2, "空白表": 20}


@pytest.mark.parametrize(
    ("home", "out", "why"),
    [
        ("没有", "a.pdf", "没有叫“没有”的"),
        ("柳湾村", "a.txt", "只能写成 PDF"),
        ("柳湾村", "nix/a.pdf", "文件夹"),
    ],
)
def test_refused_board_command_records_no_edition(
    tmp_path: Path, home: str, out: str, why: str
) -> None:
    a_home(a_township())
    with pytest.raises(Refused, match=why):
        run(home, "--town", "qingshan", "-o", str(tmp_path / out))
    assert BoardPrint.objects.count() == 0
    assert list(tmp_path.iterdir()) == []
