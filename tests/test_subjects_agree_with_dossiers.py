"""A figure narrowed to a subject is what the deputy's dossier counts, and parts add up."""

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import of_subject, require_figure, subject_of, without_subject
from daibiao.figures.count import count
from daibiao.figures.subjects import KINDS_WITH_RECORD, Subject, SubjectKind
from daibiao.lib.periods import Period
from daibiao.office.dossier import counts
from daibiao.office.dossier.queries import dossiers_of, mandates_of_all
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.scopes.paper_scope import scope_of, subjects_of

pytestmark = pytest.mark.django_db
YEAR = Period.year(2025)
FIGURES_OF_COUNTS = {
    counts.SESSIONS: ("sessions.held",),
    counts.INSPECTIONS: ("inspections.tours", "inspections.studies", "inspections.enforcement"),
    counts.TRAININGS: ("training.sessions",),
    counts.RECEPTIONS: ("reception.days",),
    counts.VISITS: ("visits.household_visits", "visits.phone", "visits.forum"),
    counts.OPINIONS: ("opinions.received",),
    counts.LED: ("suggestions.received",),
    counts.REPORTS: ("deputy_reports.reports",),
}


def counted(scope: ReportScope, codes: tuple[str, ...]) -> int:
    own = [of_subject(code, scope.subject) if scope.subject else code for code in codes]
    results = count(scope.towns, scope.period, [*map(require_figure, own)])
    return sum(result.value or 0 for result in results.values())


@pytest.mark.usefixtures("story")
def test_a_deputys_figures_are_those_of_the_dossier() -> None:
    town = Township.objects.earliest("pk")
    persons = [*Person.objects.filter(township=town).order_by("pk")[::5]]
    dossiers = dossiers_of(mandates_of_all(persons, YEAR.last), YEAR)
    for person, dossier in zip(persons, dossiers, strict=True):
        scope = ReportScope(town, YEAR, SubjectKind.DEPUTY.register_slug, person.pk)
        of_figures = {one.label: counted(scope, codes) for one, codes in FIGURES_OF_COUNTS.items()}
        assert of_figures == {one.label: one.of(dossier) for one in FIGURES_OF_COUNTS}, person
    assert all(any(map(one.of, dossiers)) for one in FIGURES_OF_COUNTS)


@pytest.mark.usefixtures("story")
@pytest.mark.parametrize(
    ("kind", "code"),
    [
        (SubjectKind.DEPUTY, "suggestions.received"),
        (SubjectKind.GROUP, "suggestions.received"),
        (SubjectKind.HOME, "reception.visitors"),
    ],
)
def test_the_subjects_of_one_kind_share_out_the_towns_total(kind: SubjectKind, code: str) -> None:
    town = Township.objects.earliest("pk")
    scopes = [scope_of(town, YEAR, one) for one in subjects_of(town) if one.kind is kind]
    assert sum(counted(scope, (code,)) for scope in scopes) == counted(
        ReportScope(town, YEAR), (code,)
    )


@pytest.mark.parametrize("kind", KINDS_WITH_RECORD)
def test_a_code_carries_its_subject_or_names_no_figure(kind: SubjectKind) -> None:
    subject = Subject(kind, 12)
    narrowed = {code: of_subject(code, subject) for code in BY_CODE}
    for code, own in narrowed.items():
        assert not own or (subject_of(own), without_subject(own)) == (subject, code)
    assert narrowed["opinions.received"]
    assert not narrowed["livelihood.chosen"]  # it is never the town's instead
