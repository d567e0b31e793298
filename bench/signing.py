"""Count the statements of signing a model's speech, and time its Word file before and after.

    python bench/signing.py [--times 9]

Times are medians of processor time, in one warm process on the example town.
"""

import argparse
import statistics
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext, setup_test_environment
from lxml import html

from tests.support.standalone import FOLDER
from daibiao.core.people.models import Role
from daibiao.ops.schema_setup import make_tables
from daibiao.papers.reports.models import Report
from tests.support.builders import an_account
from tests.support.example_town import EXAMPLE, load_example_town
from tests.support.paper_page import PaperPage


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=9)
    times = parser.parse_args().times
    setup_test_environment()  # so that a response has its context
    make_tables()
    clerk = Client()
    clerk.force_login(an_account(Role.CLERK, load_example_town(), "ganshi"))
    clerk.post("/report/new/?year=2026", {"source": "presidium", "span": "office", "by_model": ""})
    base = f"/report/{Report.objects.get().pk}"
    answer = (EXAMPLE / "model-answer.txt").read_text("utf-8")
    clerk.post(f"{base}/sheet/", {"do": "answer", "answer": answer})
    draft = measure(clerk, f"{base}/export/docx/?anyway=1", times)
    page = PaperPage(clerk, Report.objects.get())
    page.settle_all()
    ticks = html.fromstring(page.part("sign-off/").text).findall(".//*[@name='accepted']")
    fields = {"version": page.report.version, "source": "记录本"}
    with CaptureQueriesContext(connection) as statements:
        clerk.post(f"{base}/sign-off/", fields | {"accepted": [one.get("value") for one in ticks]})
    print(f"signing            {len(statements)} statements")
    signed = measure(clerk, f"{base}/editions/1/export/docx/", times)
    print(f"Word file, signed  {signed:5.2f} s")
    print(f"Word file, draft   {draft:5.2f} s, {draft / signed:3.1f} × signed")
    connection.close()
    FOLDER.cleanup()


def measure(client: Client, address: str, times: int) -> float:
    """The first request only warms up."""
    samples = []
    for _ in range(times + 1):
        began = time.process_time()
        if "Content-Disposition" not in client.get(address):
            raise SystemExit(f"{address} gave no file")
        samples.append(time.process_time() - began)
    return statistics.median(samples[1:])


if __name__ == "__main__":
    main()
