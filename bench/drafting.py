"""Time the requests that draft and edit the demo town's speech, against the figures page.

    python bench/drafting.py [--times 9]

Requests pass through the whole Django stack in one warm process, without a socket.
Times are medians.
"""

from __future__ import annotations

import argparse
import statistics
import sys
import time
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection
from django.http.response import HttpResponseBase
from django.test import Client

from tests.support.standalone import FOLDER
from bench.lists import log_in
from daibiao.demo.county import DemoOptions, generate_county
from daibiao.ops.schema_setup import make_tables
from daibiao.people.models import User
from daibiao.registers.author import Author
from daibiao.reports.actions import save_text
from daibiao.reports.drafts.draft import Paragraph
from daibiao.reports.models import Report
from daibiao.reports.queries import draft_of_report

Request = Callable[[], HttpResponseBase]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=9)
    times = parser.parse_args().times
    make_tables()
    generate_county(DemoOptions(towns=1), lambda _: None)
    clerk = Client(headers={"host": "localhost"})
    log_in(clerk, User.objects.get(username="maxiaoyun"))
    timed = {name: measure(request, times) for name, request in requests(clerk, times).items()}
    for name, (wall, cpu) in timed.items():
        ratio = cpu / timed["page of figures"][1]
        print(
            f"{name:28} {wall:6.3f} s, processor {cpu:6.3f} s, {ratio:5.1f} × the page of figures"
        )
    connection.close()
    FOLDER.cleanup()


def requests(clerk: Client, times: int) -> dict[str, Request]:
    speech = Report.objects.filter(form="presidium").latest("year")
    page, paragraphs = f"/report/{speech.pk}/", draft_of_report(speech).paragraphs
    index = next(
        n for n, p in enumerate(paragraphs) if p.recipe and "inspections" in p.recipe.subjects
    )

    def press(route: str, **sent: object) -> HttpResponseBase:
        """One press, and the request for the side lists that the editor then makes."""
        speech.refresh_from_db()
        sent["version"] = speech.version
        answer = clerk.post(f"{page}{route}/", sent, headers={"accept": "application/json"})
        if answer.status_code != HTTPStatus.OK:
            return answer
        return clerk.get(f"{page}side/", headers={"hx-request": "1"})

    def fill() -> HttpResponseBase:
        """The first call, which only warms up, types a blank for each of the others."""
        speech.refresh_from_db()
        draft = draft_of_report(speech)
        if "XX" not in draft.text:
            blanks = Paragraph("body", ("新修水渠XX条。" * (times + 1),))
            draft = draft.spliced(index + 1, index + 1, [blanks])
            save_text(report=speech, version=speech.version, draft=draft, by=Author.operator())
        start = draft_of_report(speech).text.index("XX条")
        return press("fill", start=start, end=start + len("XX条"), said="3条")

    return {
        "page of figures": lambda: clerk.get("/figures/", {"year": speech.year}),
        "draft the speech": lambda: clerk.post(
            "/report/new/", {"source": "presidium", "span": "office"}
        ),
        "open it": lambda: clerk.get(page),
        "another case, with the lists": lambda: press("steer", decision="case", index=index),
        "refresh, with the lists": lambda: press("refresh"),
        "fill a blank, with the lists": fill,
    }


def measure(request: Request, times: int) -> tuple[float, float]:
    """Return the seconds by the clock and of the processor; the first request only warms up."""
    samples = []
    for _ in range(times + 1):
        wall, cpu = time.perf_counter(), time.process_time()
        if (status := request().status_code) not in {200, 302}:
            raise SystemExit(f"the request failed with {status}")
        samples.append((time.perf_counter() - wall, time.process_time() - cpu))
    wall, cpu = map(statistics.median, zip(*samples[1:], strict=True))
    return wall, cpu


if __name__ == "__main__":
    main()
