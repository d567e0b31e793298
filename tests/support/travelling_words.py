"""Sends words about protected people every way that a text travels in a planted town."""

import json
from collections.abc import Iterator
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from daibiao.core.places.models import Home
from daibiao.core.places.queries import year_so_far
from daibiao.core.registers.actions import save
from daibiao.core.registers.town_texts import find_rows, rows_of_town, texts_of
from daibiao.county.submission_content import collect_registers
from daibiao.lib.nested_texts import joined_texts
from daibiao.news.models import NewsItem
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.models import Publication, Report, Template
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.matters.merging import merge
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Result
from tests.support.builders import OPERATOR
from tests.support.every_column import fill_empty_tables, write_everywhere
from tests.support.file_texts import text_of
from tests.support.forms import form_having
from tests.support.news_items import with_offered_kind, word_file
from tests.support.paper_page import PaperPage
from tests.support.permission_walk import client_of
from tests.support.planted_data import SEARCH_WORD, PlantedTown

# The marks that travel: a confidential speaker, a household's head, and two telephones.
LABELS = ("secret: speaker", "form: head", "secret: speaker's phone", "form: speaker's phone")
# Where a dropped file is kept for the clerk alone. Any other column is a copy for more readers.
ORIGINALS = ("pasting.NewsItem.", "reports.RecordNote.material", "files.Attachment.name")


class TravellingWords:
    """`reports` are the drafted one, the one from a dropped paper, and the published one."""

    def __init__(self, planted: PlantedTown) -> None:
        self.planted, self.clerk, self.town = planted, planted.clerk, planted.town
        self.marks = speaker, head, secret_phone, phone = [*map(planted.text_of, LABELS)]
        brief = f"，{speaker}举报，{head}患病"
        self.words = f"{SEARCH_WORD}{brief}，电话{secret_phone}或{phone}"
        self._choices = [self.words, brief, f"{speaker}举报"]

    def travel(self) -> None:
        before = self._texts_with_marks()
        self._drop_files()
        self._copied = {
            column: text
            for column, text in self._texts_with_marks() - before
            if not column.startswith(ORIGINALS)
        }
        self._answer_merged_opinions()
        fill_empty_tables(self.town, self.planted.today)
        write_everywhere(self.town, self._choices)
        self.reports = [self._draft(), self._renew(), self._publish()]

    @property
    def first_rows(self) -> dict[str, int]:
        """The key of a row of each register."""
        return {r.slug: rows_of_town(r.model, self.town.pk).earliest("pk").pk for r in REGISTERS}

    def leaving_the_office(self) -> Iterator[tuple[str, str]]:
        """Yield the name and the text of what was made or copied for others to read."""
        year, home = self.planted.today.year, Home.objects.filter(township=self.town).earliest("pk")
        self.clerk.post("/binder/start/", {"ending": "docx", "year": year})
        event = f"/registers/activities/{self.first_rows['activities']}"
        for path in (
            "/binder/file/",
            f"{event}/sheet/docx/",
            f"/homes/{home.pk}/board/texts/",
            *(f"/report/{report.pk}/export/txt/?copy=public&anyway=1" for report in self.reports),
        ):
            yield path, self._read(self.clerk.get(path))
        yield "board", self._read(self.clerk.post(f"/homes/{home.pk}/inspection/set/"))
        sheet = CurrentFactSheet.of_report(self.reports[0])
        yield "request to a model", sheet.request(sheet.offers(with_others=True))
        sent = collect_registers(self.town, year, year_so_far(self.town, self.planted.today))
        yield "file for the county", json.dumps([r.rows for r in sent], ensure_ascii=False)
        yield from self._copied.items()

    def found_by_searching(self, role: str) -> Iterator[str]:
        """Yield each search for a mark that leads this reader to a record."""
        client = client_of(self.planted.office, role)
        for label, text in zip(LABELS, self.marks, strict=True):
            if role == "presidium" and label == "form: speaker's phone":
                continue
            for word in (text, text[4:] if text.isdigit() else text[1:]):
                for group in client.get("/search/", {"q": word}).context["groups"]:
                    yield f"{role} finds {label} under {group.heading}"
                for slug in ("opinions", "activities", "suggestions"):
                    page = client.get(f"/registers/{slug}/", {"q": word, "all": "1"})
                    if f"/{slug}/{self.first_rows[slug]}/" in page.content.decode():
                        yield f"{role} finds {label} in {BY_SLUG[slug].name}"

    def _texts_with_marks(self) -> set[tuple[str, str]]:
        """Return each stored text that holds a mark, with its column."""
        rows = find_rows(self.town.pk, lambda text: any(mark in text for mark in self.marks))
        return {
            (f"{row._meta.label}.{name}", joined_texts(value))
            for row in rows
            for name, value in texts_of(row).items()
            if any(mark in joined_texts(value) for mark in self.marks)
        }

    def _read(self, answer: Any) -> str:
        assert answer.status_code == 200
        return text_of(answer.getvalue())

    def _drop_files(self) -> None:
        """A news item in Word and as text, and an earlier report; the clerk records the items."""
        day = self.planted.today
        news = (
            f"{self.words}\n{day.year}年{day.month}月{{}}日，镇人大组织代表视察河道。{self.words}。"
        )
        paper = (
            f"青山镇人大{day.year - 1}年工作总结\n一、接待来访\n"
            + f"全年接待来访。{self.words}。\n" * 20
        )
        files = [
            SimpleUploadedFile(f"{self.marks[1]}患病.docx", word_file(news.format(3))),
            SimpleUploadedFile("视察.txt", news.format(4).encode()),
            SimpleUploadedFile(f"{self.marks[0]}举报工作总结.docx", word_file(paper)),
        ]
        self.clerk.post("/import/", {"year": day.year, "files": files})
        assert (NewsItem.objects.count(), Template.objects.count()) == (3, 2)
        for _ in range(2):
            record_next_news_item(self.clerk, day.year)

    def _answer_merged_opinions(self) -> None:
        main = Opinion.objects.get(pk=self.planted.rows["opinions"][0])
        secret = Opinion(
            township=self.town,
            received_on=self.planted.today,
            speaker=self.marks[0],
            content="也是这件事",
            secret=True,
        )
        save(row=secret, township=self.town.pk, by=OPERATOR)
        merge(opinion=secret, into=main, by=OPERATOR)
        main.answer, main.result, main.resulted_on = self.words, Result.CLOSED, self.planted.today
        save(row=main, township=self.town.pk, by=OPERATOR)

    def _new_report(self, **fields: object) -> Report:
        answer = self.clerk.post("/report/new/", {"span": "office", **fields})
        assert answer.status_code == 302
        return Report.objects.latest("pk")

    def _draft(self) -> Report:
        report = self._new_report(source="presidium")
        self.clerk.post(f"/report/{report.pk}/sheet/", {"do": "make"})
        return report

    def _renew(self) -> Report:
        return self._new_report(source=Template.objects.latest("pk").pk)

    def _publish(self) -> Report:
        report = self._new_report(source="summary")
        text = {"version": report.version, "text": f"工作总结\n{self.words}。"}
        self.clerk.post(f"/report/{report.pk}/text/", text)
        sign_everything(self.clerk, report)
        self.clerk.post(f"/report/{report.pk}/editions/1/publish/")
        self.publication = Publication.objects.get(edition__report=report)
        return report


def sign_everything(client: Any, report: Report) -> None:
    """Confirm every sentence and case, give every reason that is asked for, and sign."""
    page = PaperPage(client, report)
    page.settle_all()
    assert page.sign().status_code == 302


def record_next_news_item(client: Any, year: int) -> None:
    """Confirm the open item with its own title; if that is refused, with a harmless one."""
    table = f"/paste/news/?year={year}"
    page = client.get(table)
    form = with_offered_kind(form_having(page, table, "e0-text"), page.text)
    if form.send(client).status_code != 302:
        assert form.send(client, event__title="视察河道").status_code == 302
