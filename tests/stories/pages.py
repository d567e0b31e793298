"""Every page of the desk with something on it: an example for each address, none passed over."""

from collections.abc import Iterator
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import URLPattern, URLResolver, get_resolver, resolve

from daibiao.core.files.models import Attachment
from daibiao.core.people.models import HandlingUnit, Term, User
from daibiao.core.people.models.mandates import Mandate
from daibiao.core.places.models import District, Door, ReportYear, Township, Village, VillageGroup
from daibiao.county.models import Receipt
from daibiao.office.dossier.models import Objection
from daibiao.office.entries.namesakes import find_first_seat
from daibiao.office.importing.models import ImportBatch, ImportJob, JobState
from daibiao.papers.reports.models import Publication, RecordNote
from daibiao.papers.reports.signing.editions import frozen_figures_of
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.congress.models import Vote
from daibiao.records.homes.models import HomeStandard
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.submissions.models import Slip
from tests.permissions.elections import a_recall, a_small_election, one_elected
from tests.permissions.meetings import a_meeting, a_report_heard, an_appraisal, an_inspection
from tests.stories.skipped_routes import BY_POST, NO_PAGE
from tests.support.builders import a_report
from tests.support.desk import opinions, write_workbook
from tests.support.url_examples import (
    a_channel,
    a_finding,
    a_follow_up,
    a_group,
    a_plan_item,
    a_promise,
    an_edition,
    an_objection,
)

# states that a list of addresses does not know
MORE = (
    "/registers/opinions/?q=路",
    "/registers/opinions/?q=没有这样的词",
    "/registers/suggestions/",
    "/registers/suggestions/same/",
    "/registers/suggestions/fields/",
    "/registers/activities/kinds/",
    "/registers/suggestions/block/",
    "/registers/subsidies/period/?months=7-9",
    "/registers/deputies/",
    "/registers/deputies/paste/",
    "/figures/visits.household_visits/",
    "/search/?q=苹果",
    "/search/?q=没有这样的词",
)


ROW_PAGES = ("", "edit/", "void/", "last/", "same/", "public/")
ROTA = "begin=2026-03&months=3&rule=0&number=15&weekday=4&each=2&hours=9:00"


class StoryOffice:
    """The story town with a report begun and an import in each of its states."""

    def __init__(self, clerk: User, town: Township, folder: Path) -> None:
        self.client, self.town, self.folder = Client(), town, folder
        self.client.force_login(clerk)
        self.report = a_report(town).pk
        self.clerk = clerk.pk

    def upload(self, ticket: str, file: Path) -> ImportJob:
        sent = SimpleUploadedFile(file.name, file.read_bytes())
        self.client.post("/import/", {"year": "2025", "ticket": ticket, "files": [sent]})
        return ImportJob.objects.get(ticket=ticket)

    def jobs(self) -> Iterator[ImportJob]:
        """Asked of a person, looked over, written, and how else one may end or wait."""
        village = str(Village.objects.filter(township=self.town).first())
        good = ("2025.3.4", "", "孙四", village, "渠道淤堵，浇不上水", "镇级交办")
        bad = ("2025.9.31", "", "孙一", village, "路灯不亮", "镇级交办")
        folder = self.folder
        yield self.upload(
            "asked", write_workbook(folder / "a.xlsx", "杂项", ("甲", "乙"), ("1", "2"))
        )
        yield self.upload("ready", opinions(folder / "b.xlsx", good, bad))
        done = self.upload("done", opinions(folder / "c.xlsx", good))
        self.client.post(f"/import/{done.pk}/write/")
        yield done
        for state in (JobState.WAITING, JobState.READING, JobState.CANCELLED, JobState.FAILED):
            yield ImportJob.objects.create(
                township=self.town,
                year=2025,
                state=state,
                ticket=state,
                folder=state,
                files=[["意见.xlsx", "stored", 1]],
            )

    def imports(self) -> Iterator[str]:
        jobs = list(self.jobs())
        yield from (f"/import/{job.pk}/" for job in jobs)
        yield from (f"/import/{j.pk}/sheets/{j.sheets.latest('pk').pk}/grid/" for j in jobs[:2])
        yield "/import/sources/"
        yield f"/import/batches/{ImportBatch.objects.latest('pk').pk}/undo/"

    def examples(self) -> Iterator[str]:
        yield from self.imports()
        row = Opinion.objects.filter(township=self.town).earliest("pk").pk
        yield from (f"/registers/opinions/{row}/{more}" for more in ROW_PAGES)
        yield from (f"/registers/opinions/{more}" for more in ("", "new/", "columns/", "print/"))
        paper = Suggestion.objects.filter(township=self.town, standing="confirmed", replied_on=None)
        handed = paper.exclude(handed_over_on=None).filter(concluded_on=None, fate="accepted")
        yield f"/registers/suggestions/{handed.earliest('pk').pk}/step/reply/"
        yield from (
            f"/contacts/{handed.earliest('pk').pk}/",
            f"/promises/{a_promise(self.town).pk}/",
        )
        yield from self.with_photos()
        news = RecordNote.objects.filter(township=self.town).exclude(material="").earliest("pk")
        yield f"/registers/{news.book}/{news.row}/news/"
        yield f"/registers/{news.book}/{news.row}/doubts/bulletin/"
        household = Household.objects.filter(township=self.town).earliest("pk").pk
        yield from (f"/households/{household}/{more}" for more in ("", "copy/", "forget/"))
        for slug in ("sessions", "trainings"):
            held = BY_SLUG[slug].model._default_manager.filter(event__standing="confirmed")
            event = f"/registers/{slug}/{held.filter(event__township=self.town)[0].pk}"
            yield f"{event}/roll/"
        yield from (f"{event}/platform/", f"{event}/kind/", f"{event}/twin/")
        joined = Mandate.objects.filter(person__township=self.town).order_by("pk")
        yield f"/registers/deputies/{next(filter(find_first_seat, joined)).pk}/namesake/"
        yield from self.reports()
        yield from self.dossiers_and_plans()
        yield from (
            "/figures/training.sessions/",
            "/help/import/",
            "/settings/holidays/2025-10-01/",
        )
        yield f"/settings/accounts/{self.clerk}/"
        yield "/settings/parameters/session.per_year/"
        standard, _ = HomeStandard.objects.get_or_create(township=self.town, name="十有")
        yield f"/settings/standards/{standard.pk}/"
        yield from (*self.of_a_home(), *self.meetings(), *self.of_an_election())
        yield from self.kept_lists()

    def meetings(self) -> Iterator[str]:
        """One that is open, with a vote; what a report and an inspection leave to be done."""
        meeting = a_meeting(self.town)
        here, vote = f"/meetings/{meeting.pk}/", Vote.objects.get(item__event=meeting)
        parts = "agenda called notice after suggestions money items/new papers texts sittings/new"
        parts += " people"
        pages = ("", "?pane=votes", *(f"{part}/" for part in parts.split()))
        yield from (f"{here}{page}" for page in pages)
        yield from (f"{here}items/{vote.item_id}/", f"{here}votes/{vote.pk}/")
        yield f"{here}items/{vote.item_id}/poll/"
        sitting = f"{here}sittings/{meeting.sittings.get().pk}/"
        candidate = meeting.agenda.get(deciding="election").candidates.first()
        yield from (sitting, f"{sitting}roll/", f"{here}candidates/{candidate.pk}/")
        yield f"/registers/special-reports/{a_report_heard(self.town).pk}/follow/"
        item = a_follow_up(self.town)
        yield from ("/follow-ups/", f"/follow-ups/{item.pk}/", f"/follow-ups/{item.pk}/answer/")
        yield f"/follow-ups/steps/{item.steps.get().pk}/"
        yield f"/follow-ups/findings/{a_finding(self.town).pk}/"
        yield "/ratings/deputy-reports/"
        yield f"/ratings/appraisals/{an_appraisal(self.town).pk}/"
        yield f"/inspections/{an_inspection(self.town).pk}/stops/"

    def reports(self) -> Iterator[str]:
        """One that is written, and one that was signed off."""
        parts = ("", "sign-off/", "dress/", "chart/", "word/", "paragraph/", "paragraph/?unused")
        parts += ("cases/", "sheet/", "sources/", "second-reading/", "polish/", "read/", "name/")
        parts += ("scope/", "each/", "outline/")
        yield from ("/report/material/", f"/report/new/?source=report-{self.report}")
        yield from (f"/report/{self.report}/{part}" for part in parts)
        edition = an_edition(self.town)
        signed = f"/report/{edition.report_id}/editions/{edition.number}/"
        yield from (signed, f"{signed}figures/{frozen_figures_of(edition)[0].code}/")

    def with_photos(self) -> Iterator[str]:
        """An opinion whose lamp was mended, and its photograph large."""
        photo = Attachment.objects.filter(table=Opinion._meta.label, township=self.town)[0]
        yield f"/registers/opinions/{photo.row}/"
        yield f"/registers/opinions/{photo.row}/files/{photo.pk}/"

    def dossiers_and_plans(self) -> Iterator[str]:
        objection = an_objection(self.town)
        assert isinstance(objection, Objection)
        whose, row = objection.deputy_id, objection.row
        yield "/dossier/?lack=unreported"
        yield from (f"/dossier/{whose}/", f"/dossier/{whose}/?span=term")
        yield f"/dossier/{whose}/{objection.register}/{row}/object/"
        yield f"/dossier/objections/{objection.pk}/"
        item = a_plan_item(self.town).pk
        yield from (f"/plans/{item}/", f"/plans/{item}/done/", "/plans/?of=2026")
        yield from ("/plans/start/?of=2026", "/plans/start/?of=2026&from=last")

    def of_an_election(self) -> Iterator[str]:
        election = a_small_election(self.town)
        contest = election.contests.get()
        poll, station = contest.polls.get(number=2).pk, contest.stations.get().pk
        here, elected = f"/elections/{election.pk}/", one_elected(election).pk
        parts = ("", "facts/", "move/", "papers/", "credentials/", "seats/", "after/", "voters/")
        yield from (f"{here}{part}" for part in parts)
        yield f"{here}districts/{contest.pk}/"
        yield f"{here}polls/{poll}/sheets/{station}/"
        yield f"{here}credentials/{elected}/"
        yield from (f"{here}words/first/", f"{here}import/counts/", f"{here}voters/compare/")
        yield f"/elections/recalls/{a_recall(self.town).pk}/"
        voter = election.voters.get().pk
        yield from (f"{here}voters/new/", f"{here}voters/{voter}/edit/", f"{here}numbers/")
        yield from (f"{here}notices/final/", f"{here}steps/decided/")
        rows = f"{here}lists/candidates/"
        yield from (rows, f"{rows}new/", f"{rows}{elected}/")

    def of_a_home(self) -> Iterator[str]:
        door = Door.objects.filter(home__township=self.town, closed_on=None).earliest("pk")
        yield from (f"/d/{door.token}/", f"/d/{door.token}/say/", f"/d/{door.token}/answers/")
        yield f"/d/{door.token}/reports/{Publication.objects.earliest('pk').pk}/"
        yield "/in/123456789012/"
        for slip in Slip.objects.filter(township=self.town):
            yield f"/slip/{slip.code}/"
            yield f"/registers/opinions/{slip.opinion_id}/"
        yield from (f"/opinions/{slip.opinion_id}/{part}/" for part in ("merge", "anew"))
        here = f"/homes/{door.home_id}/"
        parts = ("", "inspection/", "rota/", "rota/swap/", "code/", "close/")
        yield from (f"{here}{part}" for part in parts)
        yield f"{here}rota/?{ROTA}"

    def kept_lists(self) -> Iterator[str]:
        here, village = self.town, Village.objects.filter(township=self.town).earliest("pk")
        group, _ = VillageGroup.objects.get_or_create(village=village, name="1社")
        newest = District.objects.filter(township=here).order_by("pk").last()
        district = newest or District.objects.create(township=here, number=1, seats=2)
        stored = {
            "term": Term.objects.filter(township=here).first(),
            "villages": village,
            "groups": group,
            "districts": district,
            "units": HandlingUnit.objects.filter(township=here).first(),
            "years": ReportYear.objects.filter(township=here).first(),
        }
        yield from (f"/settings/{slug}/{row.pk}/" for slug, row in stored.items() if row)
        yield f"/settings/channels/{a_channel(here).pk}/"
        yield f"/registers/groups/{a_group(here).pk}/members/"
        receipts = Receipt.objects.filter(township=here)
        yield from (f"/above/notices/{receipt.circular_id}/" for receipt in receipts)


def pages(clerk: User, town: Township, folder: Path) -> list[str]:
    """Raises AssertionError where an address has no example here and is not declared above."""
    office = StoryOffice(clerk, town, folder)
    examples = list(dict.fromkeys([*office.examples(), *MORE]))
    seen = {resolve(path.partition("?")[0]).url_name for path in examples}
    plain = {name: f"/{address}" for name, address in named(get_resolver().url_patterns)}
    without = {name for name in plain if name not in seen | BY_POST | NO_PAGE}
    blank = sorted(name for name in without if "<" in plain[name])
    assert not blank, f"no example in pages.py: {blank}"
    others = [plain[name] for name in plain if name in without - {"login"}]
    return [*others, *examples]


def named(patterns: list[URLPattern | URLResolver], before: str = "") -> Iterator[tuple[str, str]]:
    for pattern in patterns:
        here = before + str(pattern.pattern)
        if isinstance(pattern, URLPattern):
            yield str(pattern.name), here
        elif not here.startswith("api/"):
            yield from named(pattern.url_patterns, here)
