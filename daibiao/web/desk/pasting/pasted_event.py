"""A pasted text with the register's form that it fills: choose that form and prefill it.

The kind of event chooses the form for a new row; "the same as a recorded event" chooses that row's
form. When the clerk changes either, what was typed is carried into the other form.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from http import HTTPStatus
from typing import Any, cast
from urllib.parse import urlencode

from django.http import HttpRequest, QueryDict

from daibiao.core.people.models import Person
from daibiao.core.registers.standing import Standing
from daibiao.lib import dates
from daibiao.lib.date_ranges import Month
from daibiao.lib.date_text import format_day
from daibiao.lib.typed_dates import expand_shorthand
from daibiao.news.actions import likely_home
from daibiao.news.event_types import STORY_TYPES, columns_of, register_of
from daibiao.news.prefill import additions_to, defaults_of_kind, texts_for, values_in
from daibiao.news.queries import RecordedEvent, events_beside, recorded_events
from daibiao.office.entries.actions import load
from daibiao.office.entries.edit_conflicts import find_changed_fields
from daibiao.office.entries.form_fields import get_form_field
from daibiao.office.entries.form_parser import FieldError, parse_form
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.roll import presences
from daibiao.office.entries.sign_up_chains import ChainMatch
from daibiao.office.parsing.values import first_of
from daibiao.records.activities.event_types import EVENT_TYPES, OTHER, SESSION
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Presence
from daibiao.web.desk.access import Desk
from daibiao.web.desk.pasting.forms import LABELS, TextForm
from daibiao.web.desk.pasting.uploads import PastedText
from daibiao.web.desk.rows.forms import (
    RowForm,
    RowFormState,
    form_context,
    stored_form,
)
from daibiao.web.desk.rows.widgets import Reading

COUNTS = ("deputies", "opinions", "visitors")


@dataclass(frozen=True)
class Sent:
    """The posted data of register `slug`'s form, for a new event of `kind` or a stored `row`.

    `texts` are all posted inputs. `values` are those that the clerk entered (on a stored row's
    form, those changed), with what the clerk typed into the forms shown before.
    """

    values: Mapping[str, str] = field(default_factory=dict)
    slug: str = ""
    kind: str = ""
    row: int | None = None
    texts: Mapping[str, str] = field(default_factory=dict)
    seen: str = ""
    entry: int = 0
    confirmed: frozenset[str] = frozenset()
    is_malformed: bool = False


class PastedEvent:
    """A pasted text about an event, with the forms in which the clerk confirms it.

    `form` asks about the text, `shown` is the register's form, and `same` the recorded event to
    merge into, if any.
    """

    def __init__(self, form: TextForm, sent: Sent) -> None:
        self.form, self.sent = form, sent
        self.known, self.proposal = form.known, form.proposal
        self.kind: str = form["type"].value() or ""
        self.values = {**self._proposed_values(), **sent.values}
        if form["same"].value() == f"{sent.slug}:{sent.row}":  # its day counts, changed or not
            self.values["day"] = sent.texts.get(columns_of(sent.slug)["day"], "")
        self.values["day"] = self._with_year(self.values.get("day", ""))
        self.when, self.day_errors = self.parse(register_of(self.kind), "day", self.values["day"])
        self.alike = events_beside(self.known.township, self.when, self.values.get("title", ""))
        self.same = self._find_same()
        self.slug = self.same.register if self.same else register_of(self.kind)
        self.shown = self._fill_form()
        if self.same:
            form.preselect_answers(presences(self.same.event))

    @classmethod
    def proposed(cls, pasted: PastedText, known: TownLookups, prefix: str = "e0") -> PastedEvent:
        return cls(TextForm(None, prefix=prefix, known=known, pasted=pasted), Sent())

    @classmethod
    def posted(cls, form: TextForm) -> PastedEvent:
        """Build the event from a posted `TextForm` and the register's form posted with it."""
        data, slug = cast(QueryDict, form.data), form["register"].data
        if slug not in {*map(register_of, (*EVENT_TYPES, *STORY_TYPES))}:
            return cls(form, Sent())
        row = RowForm(data, slug)
        submitted, cleaned = row.submitted(), row.cleaned_data
        texts = row.with_proposal(row.texts) if cleaned["use"] else row.texts
        key = cleaned.get("row")
        own = find_changed_fields(submitted.seen, texts, slug, key) if key else texts
        values = values_in(slug, {name: texts[name] for name in own})
        if key:
            values.pop("roll", None)  # it has that event's own people
        values = QueryDict(form["typed"].data).dict() | values
        sent = Sent(
            values=values,
            slug=slug,
            kind=form["shown_type"].data or "",
            row=key,
            texts=texts,
            seen=submitted.seen,
            entry=cleaned.get("entry") or 0,
            confirmed=submitted.confirmed,
            is_malformed=not row.is_valid(),
        )
        return cls(form, sent)

    # Choosing and filling the register's form.

    def _proposed_values(self) -> dict[str, str]:
        if self.form.pasted.is_further:  # what was read belongs to the event that is recorded
            return {}
        proposal = self.proposal
        values = {f.field: f.value for f in proposal.findings if not f.is_offer}
        home = likely_home(proposal.description.place, self.known)
        # Those known by a nickname stand with the questions, where they can be changed.
        names = [self.known.called(m.person) for m in proposal.present if not m.nickname]
        return values | {
            "day": format_day(proposal.found.day) if proposal.found.day else "",
            "home": home.name if home else "",
            "category": proposal.category,
            "roll": "、".join(names),
        }

    def _with_year(self, day: str) -> str:
        """Return the typed date, with the year of the news item's folder added if it has none."""
        expanded = expand_shorthand(day, self.form.today)
        written = dates.read_text(expanded).days
        lacks_year = bool(written) and written[0].month and not written[0].year
        year = self.form.pasted.year
        return f"{year}年{expanded.strip()}" if year and lacks_year else day

    def parse(self, slug: str, name: str, text: str) -> tuple[Any, list[FieldError]]:
        """Read one value as the register's form does, and return it with its errors."""
        column = columns_of(slug).get(name, "")
        parsed = parse_form(slug, {column: text}, self.known, self.form.today)
        return parsed.values.get(column), [*parsed.wrong.values()]

    def _find_same(self) -> RecordedEvent | None:
        """Offer similar recorded events; return the chosen one, or None as for an example case."""
        alike = [*self.alike, *self.proposal.alike, *self._recorded_on_form()]
        offered = self.form.offer_recorded([*dict.fromkeys(alike)])
        answer = self.form["same"].value() or ""
        return None if self.is_story else offered.get(answer)

    def _recorded_on_form(self) -> list[RecordedEvent]:
        """Return the recorded event whose form was posted, to offer it whatever its new date."""
        register, town = BY_SLUG.get(self.sent.slug), self.known.township
        if not (register and register.event_kind and self.sent.row):
            return []
        keys = register.model._default_manager.filter(pk=self.sent.row).values_list("event")
        return recorded_events(town, [key for (key,) in keys])

    @property
    def was_shown(self) -> bool:
        """Whether the posted form is that of the register and event now chosen."""
        sent = self.sent
        if self.same:
            return (sent.slug, sent.row) == (self.slug, self.same.row)
        return (sent.slug, sent.kind, sent.row) == (self.slug, self.kind, None)

    @cached_property
    def stored(self) -> RowFormState | None:
        if self.same is None:
            return None
        return stored_form(load(self.slug, self.same.row, self.known), self.known, opened=False)

    @cached_property
    def texts(self) -> dict[str, str]:
        """The input to save, by column: as posted, or mapped from another register's form."""
        texts = texts_for(self.slug, self.values, self.kind)
        if not self.was_shown:
            return texts
        day = {columns_of(self.slug)["day"]: self.values["day"]}
        return {**({} if self.same else texts), **self.sent.texts, **day}

    @property
    def roll_column(self) -> str:
        """The name of the register's column of attendees; "" if the text is an example case."""
        return columns_of(self.slug).get("roll", "")

    @property
    def _omitted(self) -> frozenset[str]:
        """种类 stands for the register's own kind, and a plan has sign-ups instead of a roll."""
        is_omitted = {
            "kind": self.same is None and self.kind != OTHER,
            self.roll_column: self.proposal.is_planned,
        }
        return frozenset(filter(is_omitted.get, is_omitted))

    def _fill_form(self) -> RowFormState:
        texts, stored = self.texts, self.stored
        if stored is None:
            defaults = {} if self.kind == SESSION else defaults_of_kind(self.kind)
            texts = texts | {name: texts.get(name) or text for name, text in defaults.items()}
            shown = RowFormState(BY_SLUG[self.slug], texts)
        elif self.was_shown:
            texts = {**stored.texts, **texts}
            shown = replace(stored, texts=texts, seen=self.sent.seen, entry=self.sent.entry)
        else:
            shown = replace(stored, texts={**stored.texts, **self._added_to(stored)})
        sheet = replace(shown.sheet, readings=self._readings(texts), confirmed=self.sent.confirmed)
        return replace(shown, sheet=sheet, omitted=self._omitted)

    def _added_to(self, stored: RowFormState) -> dict[str, str]:
        """Return by column what the text adds to a recorded event; unmentioned attendees stay."""
        entry, roll = stored.register_row, self.roll_column
        assert entry is not None  # noqa: S101 - the form of a stored row
        day, month_only = first_of(self.when), isinstance(self.when, Month)
        added = additions_to(entry, stored.texts, self.texts, day, month_only=month_only)
        named = {match.person for match in self.named}
        kept = [self.known.called(one) for one in self.stored_present if one not in named]
        return added | {roll: "、".join(filter(None, [*kept, self.texts.get(roll, "")]))}

    @property
    def named(self) -> list[ChainMatch]:
        """The deputies whom the text names as present or on leave."""
        is_further = self.form.pasted.is_further
        return [] if is_further else [*self.proposal.present, *self.proposal.excused]

    @cached_property
    def stored_present(self) -> list[Person]:
        marks = presences(self.same.event) if self.same else {}
        return [one for one in self.known.persons if marks.get(one.pk) == Presence.PRESENT]

    def _readings(self, texts: Mapping[str, str]) -> dict[str, Reading]:
        """Return, by column, the source words and suggestions to show beside its input.

        The attendees and every filled column get at least an empty entry, which keeps them visible.
        """
        readings = {name: Reading() for name in (*filter(texts.get, texts), self.roll_column)}
        for name, column in columns_of(self.slug).items():
            if reading := self.form.reading_of(name):
                readings[column] = reading
        return readings

    # What the page shows.

    def context(self, request: HttpRequest, desk: Desk) -> dict[str, Any]:
        """Return the context for `event.html`, with no field focused: the text is read first."""
        context = form_context(request, desk, self.shown, self.known)
        context["on_leave"] |= {self.known.called(match.person) for match in self.proposal.excused}
        return context | {"pasted": self, "form": self.form, "focus": ""}

    @property
    def status(self) -> HTTPStatus:
        sheet = self.shown.sheet
        is_refused = self.form.errors or sheet.wrong or sheet.questions
        return HTTPStatus.UNPROCESSABLE_ENTITY if is_refused else HTTPStatus.OK

    @property
    def typed(self) -> str:
        """The clerk's values, URL-encoded for a hidden field, to survive a change of register."""
        return urlencode(self.sent.values)

    @property
    def may_be_plan(self) -> bool:
        """Whether the event is today and not known to be over, so it may be saved as a plan."""
        is_open = self.same is None or self.same.event.standing == Standing.PLANNED
        is_today = first_of(self.when) == self.form.today
        return is_today and is_open and not (self.proposal.is_news or self.is_story)

    @property
    def group_beside_form(self) -> str:
        """The group that the text names, for a register whose form has no 组织单位."""
        has_activity = BY_SLUG[self.slug].general_register is not None
        is_taken = self.same is not None and self.same.event.group_id is not None
        return self.values.get("organiser", "") if has_activity and not is_taken else ""

    @property
    def is_story(self) -> bool:
        return self.kind in STORY_TYPES

    @property
    def lost_headings(self) -> list[str]:
        """The headings of values typed into another register's form that this one cannot store."""
        kept = {*columns_of(self.slug), *self.texts}
        lost = [name for name, text in self.sent.values.items() if text and name not in kept]
        own = [name for name in lost if name in self.sent.texts and name not in COUNTS]
        return [
            *(LABELS[name] for name in lost if name in COUNTS),
            *(get_form_field(self.sent.slug, name).column.heading for name in own),
        ]
