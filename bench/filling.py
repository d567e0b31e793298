"""Time a paper's page, a press on it, and 50 papers against one.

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
from django.test.utils import setup_test_environment

from tests.support.standalone import FOLDER
from daibiao.core.people.models import Role
from daibiao.ops.commands import report as command
from daibiao.ops.schema_setup import make_tables
from daibiao.text.documents import docx
from daibiao.text.documents.text_to_paper import paper_from_text
from tests.support.builders import an_account
from tests.support.example_town import EXAMPLE, load_example_town
from tests.support.paper_page import PaperPage

PROJECT = Path(__file__).resolve().parent.parent
COPIES = (1, 10)
OPEN_BLANKS = "".join(f"为{place}订了报刊XX份。\n" for place in "甲乙丙丁戊己庚辛壬癸")


def median(work: Callable[[], object], times: int) -> float:
    def seconds() -> float:
        begun = time.process_time()
        work()
        return time.process_time() - begun

    return statistics.median(seconds() for _ in range(times))


def time_page(client: Client, copies: int, times: int) -> None:
    """A press is all that the page sends for it: the edit, the pane, and the next place's card."""
    title, _, body = (EXAMPLE / "briefing-template.txt").read_text("utf-8").partition("\n")
    text = f"{title}\n{OPEN_BLANKS}{body.partition('五、')[0] * copies}"
    begun = time.process_time()
    page = PaperPage.start(client, text, year=2026, span="office")
    client.get(page.url)
    blank = page.todos[0]
    page.card(blank)
    first = time.process_time() - begun

    def press() -> None:
        nonlocal blank
        page.edit("type", span=blank.row.span, words="60")
        blank = next(line.item for line in page.part("side/").context["lines"] if line.item.row)
        page.card(blank)

    again = median(lambda: (client.get(page.url), page.followed_pane()), times)
    print(
        f"{len(page.rows)} values: from the text to its first card {first:.2f} s, "
        f"opened again {again:.3f} s, a press {median(press, times):.2f} s"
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
    setup_test_environment()  # so that a response has its context
    make_tables()
    client = Client()
    client.force_login(an_account(Role.CLERK, load_example_town(with_more_registers=True)))
    for copies in COPIES:
        time_page(client, copies, times)
    time_papers(times)


if __name__ == "__main__":
    main()
