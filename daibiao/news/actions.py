"""Record a confirmed proposal as a new event, or add it to one that is recorded."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from django.db import transaction

from daibiao.core.files.actions import link_attachment
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person
from daibiao.core.places.models import Home
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day, format_month
from daibiao.lib.refusal import Refused
from daibiao.news.description import Description
from daibiao.news.event_types import STORY_REGISTER, STORY_TYPES, columns_of
from daibiao.news.notices import keep_notice
from daibiao.news.own_news import OwnNews, keep_news
from daibiao.news.prefill import DAY, additions_to, defaults_of_kind, texts_for
from daibiao.news.queries import RecordedEvent
from daibiao.office.entries.actions import SubmittedForm, change_row, load, register_row
from daibiao.office.entries.edit_conflicts import digest_fields, find_changed_fields
from daibiao.office.entries.event_standing import is_planned
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import presences
from daibiao.office.entries.roll_call import SubmittedRoll, save_roll
from daibiao.office.entries.sign_up_chains import ChainMatch, remember_nicknames
from daibiao.office.entries.sign_ups import record_chain, record_replies
from daibiao.office.parsing.lookups.homes import HomeLookup
from daibiao.papers.reports.facts.material import note_of, refuse_private_words
from daibiao.records.activities.event_types import EVENT_TYPES, REPORT
from daibiao.records.activities.models.activities import Activity
from daibiao.records.activities.models.bulletins import Bulletin
from daibiao.records.congress.models import DeputyReport
from daibiao.records.events.actions import Mark
from daibiao.records.events.models import Attendance, Presence, Way

NOBODY_REPORTED = "述职按人登记，请勾选或填写述职的代表。"


@dataclass(frozen=True, kw_only=True)
class ConfirmedEvent:
    """What the clerk confirmed. `same` is the recorded event that it belongs to, if any.

    With `month_only`, `day` stands for its month. `attendees` give a count only if `is_roll`.
    `rejected` were proposed and unticked, which also takes back an equal earlier mark.
    `reporters` gave their account at a 述职 meeting; with None all attendees did, and no meeting
    is recorded. `news` is a report of the event, kept as material, and `own_news` the answers on
    it. `photos` are stored but not yet linked. `nicknames` maps what a deputy is called in the
    group to the deputy. An empty `category` leaves a training with the one that its title proposes.
    Without a subject the event has the name of its kind. A further event of a news item
    `is_from_news` although the text is kept with the first. A text that `has_listed_roll` is the
    office's own record, and no news item.

    `texts` are the register's form as the clerk sent it, without its roll; they take the place of
    the description's values. With `seen` they are the form of `same`, and correct it; without,
    they only add to it. An event of today that `is_plan` has not begun, so its attendees have only
    signed up. A plan keeps the `notice` as it was worded for `notice_day`, and the `unclear_lines`
    of its replies.
    """

    description: Description
    day: date | None
    month_only: bool = False
    home: Home | None = None
    category: str = ""
    same: RecordedEvent | None = None
    attendees: Sequence[ChainMatch] = ()
    is_roll: bool = True
    rejected: Sequence[ChainMatch] = ()
    reporters: Sequence[Person] | None = None
    news: str = ""
    own_news: OwnNews = field(default_factory=OwnNews)
    photos: Sequence[Attachment] = ()
    nicknames: Mapping[str, Person] = field(default_factory=dict)
    confirmed: frozenset[str] = frozenset()
    is_from_news: bool = False
    organiser: str = ""
    has_listed_roll: bool = False
    texts: Mapping[str, str] | None = None
    seen: str = ""
    is_plan: bool = False
    notice: str = ""
    notice_day: date | None = None
    unclear_lines: Sequence[str] = ()


@transaction.atomic
def record_event(event: ConfirmedEvent, known: TownLookups, today: date, by: Author) -> RegisterRow:
    """Write the event with its roll, news item and photographs, and return its row.

    An item of one of the `STORY_TYPES` becomes a row of 简报信息, and no event.
    Raises InvalidForm, EditConflict, Refused or NotAllowed; then nothing is written.
    """
    described = event.description
    refuse_private_words([described.subject, described.place], known.township)
    if described.type in STORY_TYPES and not event.same:
        entry = _register_story(event, known, today, by)
        # Its row counts in 简报信息 by itself.
        own = replace(event.own_news, part=STORY_TYPES[described.type], is_counted=False)
        event = replace(event, own_news=own)
    elif event.description.type == REPORT and event.reporters is None and not event.same:
        reporters = [m.person for m in event.attendees if m.presence == Presence.PRESENT]
        if not reporters:
            raise Refused(NOBODY_REPORTED)
        entry = _register_reports(event, reporters, known, today, by)[0]
    else:
        entry = _register_or_join(event, known, today, by)
        _note_group(entry, event.organiser, by)
        _mark_attendees(entry, event, today, by)
        if is_planned(entry):
            _keep_words_of_plan(entry, event, known, by)
        _register_reports(event, event.reporters or (), known, today, by)
    keep_news(entry, event.news, event.own_news, by)
    holder = entry.shared or entry.row
    attached = {file.digest for file in files_of(holder)}
    for photo in {p.digest: p for p in event.photos if p.digest not in attached}.values():
        link_attachment(attachment=photo, row=holder, township=known.township.pk, by=by)
    remember_nicknames(event.nicknames, known.township, by)
    return entry


def home_at(place: str, known: TownLookups) -> Home | None:
    """Return the home that the place names, or that of its village."""
    homes = HomeLookup(known.homes, known.township.name)
    return homes.as_place(place) or homes.of_village(place)


def likely_home(place: str, known: TownLookups) -> Home | None:
    """Return the home at the place; without a place, the office's only one."""
    return known.homes[0] if len(known.homes) == 1 and not place else home_at(place, known)


def _register_story(
    event: ConfirmedEvent, known: TownLookups, today: date, by: Author
) -> RegisterRow:
    """Return the year's bulletin of that title, written if there is none."""
    title = event.description.subject or event.own_news.topic
    stored = Bulletin.objects.counted().filter(
        township=known.township,
        title=title,
        issued_on__year=event.day.year if event.day else known.year,
    )
    for bulletin in stored:
        entry = load(STORY_REGISTER, bulletin.pk, known)
        # Another text under the same title is another story.
        if note_of(entry).material.split() in ([], event.news.split()):
            return entry
    texts = _form_texts(event, STORY_REGISTER) | {"title": title}
    form = SubmittedForm(slug=STORY_REGISTER, texts=texts, today=today, confirmed=event.confirmed)
    return register_row(form=form, known=known, by=by)


def _register_or_join(
    event: ConfirmedEvent, known: TownLookups, today: date, by: Author
) -> RegisterRow:
    if event.same:
        return _join(event, event.same, known, today, by)
    described, kind = event.description, EVENT_TYPES[event.description.type]
    slug, home = kind.event_register, event.home or home_at(described.place, known)
    texts, defaults = _form_texts(replace(event, home=home), slug), defaults_of_kind(described.type)
    texts |= {name: texts.get(name, "").strip() or text for name, text in defaults.items()}
    form = SubmittedForm(
        slug=slug, texts=texts, today=today, confirmed=event.confirmed, is_draft=event.is_plan
    )
    entry = register_row(form=form, known=known, by=by)
    _note_origin(entry, event, by)
    if kind.local_kind and "local_kind" not in defaults:
        activity = Activity.objects.get(event=entry.shared)
        activity.local_kind = kind.local_kind
        save(row=activity, township=known.township.pk, by=by)
    return entry


def _note_group(entry: RegisterRow, organiser: str, by: Author) -> None:
    """A training or an inspection has no 组织单位 of its own; its activity holds the group."""
    if not organiser or "organiser" in columns_of(entry.slug):
        return
    if activity := Activity.objects.filter(event=entry.shared, organiser="").first():
        activity.organiser = organiser
        save(row=activity, township=entry.township.pk, by=by)
        entry.shared.refresh_from_db()


def _keep_words_of_plan(
    entry: RegisterRow, event: ConfirmedEvent, known: TownLookups, by: Author
) -> None:
    if event.notice:
        keep_notice(entry, event.notice, event.notice_day, by)
    for line in event.unclear_lines:
        record_chain(event=entry.shared, text=line, known=known, by=by)


def _note_origin(entry: RegisterRow, event: ConfirmedEvent, by: Author) -> None:
    """What is known only from a news item makes the totals of its register a floor."""
    if (event.news or event.is_from_news) and not event.has_listed_roll:
        entry.shared.is_from_news = True
        save(row=entry.shared, township=entry.township.pk, by=by)


def _form_texts(event: ConfirmedEvent, slug: str) -> dict[str, str]:
    """Return the values as the register's form takes them, where it has a field."""
    if event.texts is not None:
        return dict(event.texts)
    described = event.description
    values = {
        "day": _day_text(event),
        "title": described.subject,
        "hours": described.hours,
        "length": described.length,
        "place": described.place,
        "home": event.home.name if event.home else "",
        "category": event.category,
        "organiser": event.organiser,
        "deputies": described.deputies,
        "opinions": described.opinions,
        "visitors": described.visitors,
    }
    given = {name: str(value) for name, value in values.items() if value is not None}
    return texts_for(slug, given, described.type)


def _day_text(event: ConfirmedEvent) -> str:
    if event.day is None:
        return ""
    return format_month(event.day) if event.month_only else event.day.isoformat()


def _join(
    event: ConfirmedEvent, same: RecordedEvent, known: TownLookups, today: date, by: Author
) -> RegisterRow:
    """Save the record's own form, or add to the record what it lacks."""
    entry = load(same.register, same.row, known)
    texts, seen = _form_texts(event, same.register), event.seen
    if not seen:
        _refuse_other_day(entry, event)
        stored = build_form_texts(entry, known)
        texts = additions_to(entry, stored, texts, event.day, month_only=event.month_only)
        seen = digest_fields(stored)
    # Saving confirms a plan whose day has come, so a mere notice or photograph must not save it.
    if find_changed_fields(seen, texts, same.register, same.row) or event.news:
        form = SubmittedForm(
            slug=same.register, texts=texts, today=today, seen=seen, confirmed=event.confirmed
        )
        change_row(entry=entry, form=replace(form, is_draft=event.is_plan), known=known, by=by)
    return load(same.register, same.row, known)


def _refuse_other_day(entry: RegisterRow, event: ConfirmedEvent) -> None:
    """Only a plan moves to another day unseen."""
    held_on = entry.shared.held_on
    is_open = is_planned(entry) or entry.shared.month_only or event.month_only
    if event.day and held_on and event.day != held_on and not is_open:
        raise Refused(f"已登记的是{format_day(held_on)}。是同一件事的，请把日期改成这一天。")


def _register_reports(
    event: ConfirmedEvent, deputies: Sequence[Person], known: TownLookups, today: date, by: Author
) -> list[RegisterRow]:
    """Return each deputy's row of 述职 on that day, written if there is none."""
    if not deputies:
        return []
    slug = EVENT_TYPES[REPORT].register
    stored = DeputyReport.objects.filter(deputy__in=deputies, event__held_on=event.day)
    rows = dict(stored.exclude(event__standing=Standing.VOID).values_list("deputy", "pk"))
    texts = {DAY: _day_text(event), "event__place": event.description.place}
    entries = []
    for deputy in dict.fromkeys(deputies):
        if deputy.pk in rows:
            entries.append(load(slug, rows[deputy.pk], known))
            continue
        own = texts | {"deputy": known.called(deputy)}
        form = SubmittedForm(slug=slug, texts=own, today=today, confirmed=event.confirmed)
        entries.append(register_row(form=form, known=known, by=by))
        _note_origin(entries[-1], event, by)
    return entries


def _mark_attendees(entry: RegisterRow, event: ConfirmedEvent, today: date, by: Author) -> None:
    """Update the roll. A mark that is already there keeps its details, such as an approval."""
    held_on, seen = entry.shared.held_on, presences(entry.shared)
    is_ahead = event.is_plan or (held_on is not None and held_on > today)
    way = Way.PASTED if event.is_roll else Way.MENTIONED
    longest = Attendance._meta.get_field("reason").max_length
    marks: dict[int, Mark | None] = {
        match.person.pk: None
        for match in event.rejected
        if seen.get(match.person.pk) == match.presence
    }
    for match in () if is_ahead else event.attendees:
        key = match.person.pk
        if seen.get(key) == match.presence:
            marks.pop(key, None)
            if event.is_roll and match.presence == Presence.PRESENT:  # confirms a mere mention
                marks[key] = Mark(presence=match.presence, way=way)
        else:
            marks[key] = Mark(presence=match.presence, reason=match.reason[:longest], way=way)
    if marks:
        save_roll(event=entry.shared, roll=SubmittedRoll(marks=marks, seen=seen), by=by)
    if is_ahead:
        withdrawn = [match.person.pk for match in event.rejected]
        record_replies(event=entry.shared, replies=event.attendees, withdrawn=withdrawn, by=by)
