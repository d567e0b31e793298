"""What a fresh process loads and compiles; `bench/cold_start.py` measures the time."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from tests.support.command_line import TIMEOUT, Installation
from tests.support.data_folders import demo_office

pytestmark = pytest.mark.slow

# A little above the real counts. Use `lazy_re` for a pattern, and import late what is rarely used.
MAX_OWN_MODULES = 950
MAX_PATTERNS_AT_IMPORT = 345
MAX_PATTERNS = 1650
NOT_FOR_A_DRAFT = (
    *(f"daibiao.office.importing.{stage}" for stage in ("layouts", "detect", "resolve", "write")),
    *("daibiao.office.parsing.cells", "daibiao.lib.sheets", "daibiao.text.documents.reader_docx"),
    *("chardet", "puremagic", "pypdf", "python_calamine", "typst", "xlrd", "xlsxwriter"),
)
DRAFT = """
import json, re, sys
from unittest.mock import patch
with patch("re._compiler.compile", wraps=re._compiler.compile) as compiling:
    from daibiao.ops import cli
    cli.set_up(cli.Needs.DATABASE)
    import daibiao.ops.commands.draft
    at_import = compiling.call_count
    cli.main(["draft", "presidium", "--town", "qingshan", "--year", sys.argv[1], "-o", sys.argv[2]])
print(json.dumps({"modules": [*sys.modules], "at_import": at_import, "all": compiling.call_count}))
"""
# Compiles every lazy pattern of the pages and the rules.
EVERY_PATTERN = """
import gc, json
from daibiao.ops import cli
cli.set_up(cli.Needs.DJANGO)
import daibiao.urls
from daibiao.lib.lazy_regex import LazyPattern
from daibiao.text.proofreading.run import warm_up
warm_up()
patterns = [one.compiled for one in gc.get_objects() if type(one) is LazyPattern]
print(json.dumps({"patterns": len(patterns)}))
"""


def run_script(script: str, data: Path, *arguments: str | Path) -> Any:
    done = subprocess.run(  # noqa: S603 - our own scripts
        [sys.executable, "-c", script, *arguments],
        env=Installation(data).environment,
        capture_output=True,
        timeout=TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stderr.decode()
    return json.loads(done.stdout.splitlines()[-1])


@pytest.mark.needs("fonts")
def test_a_draft_loads_no_importer_and_compiles_few_patterns(tmp_path: Path) -> None:
    paper = tmp_path / "报告.pdf"
    used = run_script(DRAFT, demo_office(tmp_path / "data"), "2026", paper)
    assert paper.read_bytes().startswith(b"%PDF")
    assert not set(NOT_FOR_A_DRAFT) & set(used["modules"])
    assert sum(name.startswith("daibiao.") for name in used["modules"]) <= MAX_OWN_MODULES
    assert used["at_import"] <= MAX_PATTERNS_AT_IMPORT
    assert used["all"] <= MAX_PATTERNS


def test_every_lazy_pattern_compiles(tmp_path: Path) -> None:
    found = run_script(EVERY_PATTERN, tmp_path)
    assert found["patterns"] > 1000
