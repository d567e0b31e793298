"""Time the requests that draft and edit the demo town's speech, against a list page.

    python bench/drafting.py [--times 9]

Requests pass through the whole Django stack in one warm process, without a socket.
Times are medians.
"""

import argparse
import statistics
import sys
import time
from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection
from django.http.response import HttpResponseBase
from django.test import Client

from tests.support.standalone import FOLDER
from bench.lists import log_in
from daibiao.core.people.models import User
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.demo.county import DemoOptions, generate_county
from daibiao.ops.schema_setup import make_tables
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.assistant import fact_sheets
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Paragraph
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, period_of
from daibiao.records.matters.models import Opinion

UNIT = "list page"
Request = Callable[[], HttpResponseBase]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=9)
    times = parser.parse_args().times
    make_tables()
    generate_county(DemoOptions(towns=1), lambda _: None)
    clerk = Client(headers={"host": "localhost"})
    log_in(clerk, User.objects.get(username="maxiaoyun"))
    steps = requests(clerk, times)
    timed = {name: measure(request, times) for name, request in steps.items()}
    for name, (wall, cpu) in timed.items():
        ratio = cpu / timed[UNIT][1]
        print(f"{name:34} {wall:6.3f} s, processor {cpu:6.3f} s, {ratio:5.1f} × a list page")
    for name in ("draft the speech", "refresh after a write"):
        print(f"{name:34} holds the write lock for {locked_share(steps[name]):.0%} of its time")
    connection.close()
    FOLDER.cleanup()


def requests(clerk: Client, times: int) -> dict[str, Request]:
    speech = Report.objects.filter(form="presidium").latest("year")
    page, paragraphs = f"/report/{speech.pk}/", draft_of_report(speech).paragraphs
    index = next(
        n for n, p in enumerate(paragraphs) if p.recipe and "inspections" in p.recipe.subjects
    )

    def press(route: str, *, has_lists: bool = True, **sent: object) -> HttpResponseBase:
        """One press, and the request for the side lists that the editor then makes."""
        speech.refresh_from_db(fields=["version"])
        sent["version"] = speech.version
        answer = clerk.post(f"{page}{route}/", sent, headers={"accept": "application/json"})
        if answer.status_code != HTTPStatus.OK or not has_lists:
            return answer
        return clerk.get(f"{page}side/", headers={"hx-request": "1"})

    def on_a_blank(route: str, **sent: Any) -> HttpResponseBase:
        """The first call, which only warms up, types a blank for each of the others."""
        speech.refresh_from_db()
        draft = draft_of_report(speech)
        if "XX" not in draft.text:
            blanks = Paragraph("body", ("收集意见XX条。" * (times + 1),))
            draft = draft.spliced(index + 1, index + 1, [blanks])
            save_text(report=speech, version=speech.version, draft=draft, by=Author.operator())
        start = draft.text.index("XX条")
        return press(route, start=start, end=start + len("XX条"), **sent)

    def open_editor(address: str) -> HttpResponseBase:
        clerk.get(address)
        return clerk.get(f"{address}side/", headers={"hx-request": "1"})

    def after_a_write(request: Request) -> HttpResponseBase:
        opinion = Opinion.objects.filter(township=speech.township).latest("pk")
        opinion.remark = "" if opinion.remark else "已电话告知"
        save(row=opinion, township=opinion.township_id, by=Author.operator())
        return request()

    draft_speech = partial(clerk.post, "/report/new/", {"source": "presidium", "span": "office"})
    sheet_page, answer = a_cited_speech(speech)
    make_sheet = partial(clerk.post, sheet_page, {"do": "make"}, follow=True)
    check_answer = partial(clerk.post, sheet_page, {"do": "answer", "answer": answer})
    choose = partial(on_a_blank, "bind", code="opinions.received")
    return {
        UNIT: lambda: clerk.get("/registers/opinions/", {"year": speech.year}),
        "draft the speech": partial(after_a_write, draft_speech),
        "draft and open the speech": partial(
            after_a_write, lambda: open_editor(draft_speech()["Location"])
        ),
        "make the fact sheet": partial(after_a_write, make_sheet),
        "check an answer and open it": partial(
            after_a_write, lambda: open_editor(check_answer()["Location"])
        ),
        "open it again": lambda: open_editor(page),
        "another case, with the lists": lambda: press("steer", decision="case", index=index),
        "refresh, with the lists": lambda: press("refresh"),
        "refresh after a write": partial(after_a_write, lambda: press("refresh")),
        "choose a figure": partial(choose, has_lists=False),
        "choose a figure, with the lists": choose,
    }


def a_cited_speech(speech: Report) -> tuple[str, str]:
    """Return the sheet page of a new speech, and an answer of usual length that repeats facts."""
    by, period = Author.operator(), period_of(speech)
    start = ReportStart(township=speech.township, year=speech.year, period=period, form=speech.form)
    report = start_report(start=start, by=by)
    sheet = CurrentFactSheet.of_report(report)
    facts = sheet.numbered(fact_sheets.make_sheet(sheet=sheet, by=by))[::2]
    sentences = [f"{one.fact.text.partition('。')[0]}。［{one.number}］" for one in facts]
    paragraphs = ("".join(sentences[at : at + 5]) for at in range(0, len(sentences), 5))
    return f"/report/{report.pk}/sheet/", "\n".join(paragraphs)


def locked_share(request: Request) -> float:
    """Return the share of the request's time between BEGIN IMMEDIATE and COMMIT."""
    moments: list[tuple[str, float]] = []
    connection.connection.set_trace_callback(lambda sql: moments.append((sql, time.perf_counter())))
    began = time.perf_counter()
    request()
    took = time.perf_counter() - began
    connection.connection.set_trace_callback(None)
    locked, since = 0.0, None
    for sql, moment in moments:
        if sql == "BEGIN IMMEDIATE":
            since = moment
        elif sql == "COMMIT" and since is not None:
            locked, since = locked + moment - since, None
    return locked / took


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
