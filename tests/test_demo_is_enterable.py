"""The demo holds nothing that an office cannot enter: the product writes each column it fills."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.forms import ModelForm
from django.urls import get_resolver

from daibiao.office.entries.form_fields import field_at
from daibiao.records.catalogue import REGISTERS

PRODUCT = Path(__file__).parent.parent / "daibiao"
NOT_THE_PRODUCT = {"demo", "tests", "migrations"}
# Modules that write columns by their names, or from outside the columns' own package.
WRITTEN_IN = {
    "core/audit/actions.py": """
        audit.Entry.township audit.Entry.verb audit.Entry.table
    """,
    "records/congress/roles.py": """
        congress.Sitting.chief_scrutineer congress.Sitting.scrutineers congress.Sitting.tellers
    """,
    "records/elections/voting.py": "elections.Poll.candidates elections.Poll.elected",
    "office/entries/event_groups.py": "events.Event.group",
    "office/entries/meeting_results.py": "congress.AgendaItem.number",
    "office/entries/session_links.py": "matters.Suggestion.session",
    "records/matters/models/disputes.py": "matters.Dispute.outcome_on",
    "core/people/accounts.py": "people.User.password",
    "core/people/models/groups.py": "people.Group.villages",
    "core/places/parameter_values.py": "places.LocalValue.township",
    "core/registers/derived_columns.py": """
        places.Home.filled activities.Activity.filled matters.Dispute.filled matters.Opinion.filled
        matters.Suggestion.filled congress.PresidiumMeeting.filled congress.Session.filled
        supervision.Inspection.filled
    """,
    "papers/reports/signing/publishing.py": "reports.Publication.published_on",
    "papers/reports/stories/story.py": """
        reports.RecordNote.outcome reports.RecordNote.proposals reports.RecordNote.situation
    """,
    "county/actions.py": "rollup.TownKey.secret rollup.Sender.township",
    "county/circulars.py": "rollup.Receipt.read_at rollup.Receipt.reader",
    "papers/meetings/actions.py": "congress.Sitting.signed_on",
    "web/desk/accounts/forms.py": "people.Identity.person people.Identity.unit",
    "web/desk/elections/list_definitions.py": """
        elections.Contest.listed elections.Contest.came_of_age elections.Contest.voter_groups
        elections.Contest.villages elections.Candidate.sex elections.Candidate.birth
        elections.Candidate.ethnicity elections.Candidate.education elections.Candidate.party
        elections.Candidate.post elections.Candidate.category elections.Candidate.proposed_by
        elections.Candidate.proposer elections.Candidate.proposers elections.Candidate.relatives
        elections.Candidate.received_on elections.Candidate.agrees
        elections.Candidate.no_foreign_support elections.CommitteeMember.post
        elections.CommitteeMember.appointed_on elections.CommitteeMember.document
        elections.Station.place elections.Station.hours elections.Station.presiding
        elections.Station.scrutineers elections.Station.tellers elections.Station.expected
        elections.Objection.received_on elections.Objection.objector elections.Objection.content
        elections.Objection.decision elections.Objection.decided_on elections.Objection.told_on
    """,
    "web/desk/elections/views.py": """
        elections.Election.decision elections.Election.decided_on elections.Election.population
        elections.Election.seats elections.Election.registered_from
        elections.Election.registered_until elections.Election.registered_at
        elections.Election.office elections.Election.office_phone
    """,
    "web/desk/meeting/follow_up.py": "congress.AgendaItem.published_on",
    "web/desk/meeting/item_form.py": "congress.AgendaItem.book congress.AgendaItem.row",
    "web/desk/rows/report_note.py": "reports.RecordNote.material",
}


def label(field: Any) -> str:
    return f"{field.model._meta.label}.{field.name}"


def filled_by_the_demo() -> Iterator[Any]:
    for model in apps.get_models():
        if not model.__module__.startswith("daibiao"):
            continue
        rows = list(model._base_manager.values())
        for field in model._meta.concrete_fields:
            is_automatic = field.primary_key or (field.has_default() and callable(field.default))
            empty = (None, "", field.get_default())
            is_automatic |= getattr(field, "auto_now", False) or getattr(
                field, "auto_now_add", False
            )
            if not is_automatic and any(row[field.attname] not in empty for row in rows):
                yield field
        links: Any = model._meta.many_to_many
        yield from (link for link in links if link.remote_field.through.objects.exists())


def _stored(field: Any) -> Any:
    """A list of child rows is stored as their link to the row."""
    return field.field if field.one_to_many else field


def in_registers() -> Iterator[str]:
    """Yield what a register's form, steps or import write."""
    for register in REGISTERS:
        columns = (column.field for column in register.columns if not column.read_only)
        for path in (*columns, register.township, register.standing):
            parts = path.split("__")
            fields = (
                field_at(register.model, "__".join(parts[: n + 1])) for n in range(len(parts))
            )
            yield from (label(_stored(field)) for field in fields if field is not None)


def in_model_forms(form: Any = ModelForm) -> Iterator[str]:
    if form is not ModelForm and (model := form._meta.model):
        yield from (f"{model._meta.label}.{name}" for name in form.base_fields)
    for subclass in form.__subclasses__():
        if subclass.__module__.startswith("daibiao"):
            yield from in_model_forms(subclass)


def written_names(tree: ast.AST) -> Iterator[tuple[str, str]]:
    """Yield (class name, column) for `Model(column=…)`, and ("", column) for `row.column = …`."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
            yield "", node.attr.removesuffix("_id")
        elif isinstance(node, ast.Call) and node.keywords:
            name, *rest = ast.unparse(node.func).split(".")
            if not rest or rest[-1].endswith("create"):
                owner = "" if name == "cls" else name
                yield from ((owner, (word.arg or "").removesuffix("_id")) for word in node.keywords)


def in_code() -> Iterator[tuple[str, str]]:
    """Yield each written column with its class, or else with the package that assigns it."""
    for path in PRODUCT.rglob("*.py"):
        parts = path.relative_to(PRODUCT).parts
        if NOT_THE_PRODUCT.isdisjoint(parts):
            app = apps.get_containing_app_config(".".join(("daibiao", *parts)))
            package = app.label if app else ""
            names = written_names(ast.parse(path.read_text(encoding="utf-8")))
            yield from ((owner or package, column) for owner, column in names)


@pytest.mark.django_db
@pytest.mark.usefixtures("story")
def test_the_product_writes_every_column_that_the_demo_fills() -> None:
    assert get_resolver().url_patterns  # imports every form
    listed = (column for columns in WRITTEN_IN.values() for column in columns.split())
    declared, coded = {*in_registers(), *in_model_forms(), *listed}, {*in_code()}
    unwritten = []
    for field in filled_by_the_demo():
        owners = (field.model.__name__, field.model._meta.app_label)
        if label(field) not in declared and all((one, field.name) not in coded for one in owners):
            unwritten.append(label(field))
    assert not unwritten, " ".join(unwritten)


@pytest.mark.parametrize("module", WRITTEN_IN)
def test_each_listed_module_names_its_columns(module: str) -> None:
    assert NOT_THE_PRODUCT.isdisjoint(Path(module).parts)
    words = set(re.findall(r"\w+", (PRODUCT / module).read_text(encoding="utf-8")))
    assert {column.rpartition(".")[2] for column in WRITTEN_IN[module].split()} <= words
