"""Time the table of values against the editor, a press in it, and 50 papers against one.

    python bench/filling.py [--times 5]

It uses the example town in one warm process. Times are medians of processor seconds.
"""

import argparse
import statistics
import sys
import time
from collections.abc import Callable
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from io import StringIO
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.test import Client

from tests.support.standalone import FOLDER
from daibiao.core.people.models import Role
from daibiao.ops.commands import report as command
from daibiao.ops.schema_setup import make_tables
from daibiao.papers.reports.filling.value_answers import rows_of
from daibiao.papers.reports.filling.value_table import ValueState
from daibiao.papers.reports.models import Report
from daibiao.text.documents import docx
from daibiao.text.documents.text_to_paper import paper_from_text
from tests.support.builders import an_account
from tests.support.example_town import EXAMPLE, load_example_town

PROJECT = Path(__file__).resolve().parent.parent
COPIES = (1, 10)
OPEN_BLANKS = "".join(f"为{place}订了报刊XX份。\n" for place in "甲乙丙丁戊己庚辛壬癸")


def median(work: Callable[[], object], times: int) -> float:
    def seconds() -> float:
        begun = time.process_time()
        work()
        return time.process_time() - begun

    return statistics.median(seconds() for _ in range(times))


def time_table(client: Client, copies: int, times: int) -> None:
    title, _, body = (EXAMPLE / "briefing-template.txt").read_text("utf-8").partition("\n")
    text = f"{title}\n{OPEN_BLANKS}{body.partition('五、')[0] * copies}"
    sent = {"source": "file", "text": text, "span": "office"}
    url = client.post("/report/new/?year=2026", sent)["Location"]

    def press() -> None:
        report = Report.objects.latest("pk")
        row = next(row for row in rows_of(report) if row.state is ValueState.OPEN)
        client.post(url, {"version": report.version, f"typed.{row.span}": "60"}, follow=True)

    first = median(partial(client.get, url), 1)
    again = median(partial(client.get, url), times)
    editor = median(partial(client.get, url.removesuffix("values/")), times)
    print(
        f"{text.count('XX')} blanks: first opening {first:.2f} s, unchanged {again:.3f} s "
        f"({again / editor:.1f} times the editor's {editor:.3f} s), "
        f"a press {median(press, times):.2f} s"
    )


def time_papers(times: int) -> None:
    folder = Path(FOLDER.name)
    template = folder / "述职.docx"
    text = (PROJECT / "tests/samples/templates/deputy-report.txt").read_text("utf-8")
    template.write_bytes(docx.write(paper_from_text(text)))

    parser, in_2026 = argparse.ArgumentParser(), ("--town", "liuxi", "--year", "2026")
    command.add_arguments(parser)

    def fill(*options: str) -> None:
        with redirect_stdout(StringIO()), redirect_stderr(StringIO()):
            command.run(parser.parse_args([str(template), *in_2026, *options]))

    one = median(partial(fill, "--for", "马成栋", "-o", str(folder / "一份.docx")), times)
    each = median(partial(fill, "--each", "deputy", "-o", str(folder / "各一份")), times)
    count = len([*(folder / "各一份").iterdir()])
    print(f"{count} papers {each:.2f} s, {each / one:.1f} times one ({one:.2f} s)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=5)
    times = min(parser.parse_args().times, OPEN_BLANKS.count("XX"))
    make_tables()
    client = Client(SERVER_NAME="localhost")
    client.force_login(an_account(Role.CLERK, load_example_town(with_more_registers=True)))
    for copies in COPIES:
        time_table(client, copies, times)
    time_papers(times)


if __name__ == "__main__":
    main()
