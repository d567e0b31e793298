"""On a record's page: star it for the report, confirm its story, and draft a paper about it."""

from datetime import date
from functools import cached_property
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.news.own_news import as_topic, count_news
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.actions import take_in_statements
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.editing.from_records.news_piece import (
    FORM,
    cleared_account,
    follow_account,
    take_in_account,
)
from daibiao.papers.reports.editing.from_records.text_suggestions import sentences_about
from daibiao.papers.reports.facts.cleared_news import release_news
from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.kinds import questions_for, sources_of, wording_of
from daibiao.papers.reports.facts.material import (
    note_of,
    refuse_private_words,
    save_note,
    save_story,
)
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote, Report, StoryPart
from daibiao.papers.reports.stories.sources import StorySource, as_statement
from daibiao.papers.reports.stories.story import COLUMNS
from daibiao.papers.reports.writing.outlines import FORMS
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.picking import PickableText, pickable
from daibiao.web.desk.rows.access import get_row
from daibiao.web.form_input import PresenceField

BIND_NEWS = "原文可以使用：装订进迎检台账，起草时作依据"
COUNT_NEWS = "计入本单位的简报信息"

PURPOSE_EXAMPLE = "为了解入夏以来群众的用水情况"

# What a yearly report takes from an account. The other boxes would only repeat it.
BOXES_BESIDE_ACCOUNT = ("topic", "passage", "outcome")

OTHER_DAY = "年度报告里照念的一段话（日期和这条记录不一致，改对以后才写进报告）"


class NoteForm(forms.Form):
    """A record's star and story. The button `only_star` leaves the story alone.

    The button `paper` names the kind of paper to open afterwards, and `report` the one that asked.
    With `may_ask`, the doubtful words of the account are shown before its news piece is written.
    """

    prefix = "note"

    is_starred = forms.BooleanField(label="写进年度报告", required=False)
    only_star = PresenceField()
    may_ask = PresenceField()
    paper = forms.ChoiceField(required=False)
    report = forms.IntegerField(required=False, widget=forms.HiddenInput, max_value=2**53)

    def __init__(
        self, data: Any = None, *, entry: RegisterRow, viewer: Author, is_opened: bool = False
    ) -> None:
        self.entry, self.note = entry, note_of(entry)
        story = story_of(entry.row, self.note)
        is_hidden = wording_of(self.note.book).is_restricted and not is_opened
        self.story = story.confirmed if is_hidden else story
        self.is_hidden = is_hidden
        initial = {column: self.story[part] for part, column in COLUMNS.items()}
        super().__init__(data, initial=initial | {"is_starred": self.note.is_starred})
        self.papers = [f for f in FORMS if f.scope == "event" and self.note.book in f.books]
        self.fields["paper"] = forms.ChoiceField(
            choices=[(paper.slug, paper.name) for paper in self.papers], required=False
        )
        if self.papers:
            self._add_box("purpose", "活动目的", f"如：{PURPOSE_EXAMPLE}")
            self.fields["purpose"].widget.attrs["rows"] = 2
            self.initial["purpose"] = self.note.purpose
        self.questions = questions_for(self.note.book, self.story)
        for part, (label, example) in self.questions.items():
            self._add_box(COLUMNS[part], label, f"如：{example}")
            self.fields[COLUMNS[part]].widget.attrs["data-line"] = ""
        note, is_from_news = self.note, self._event and self._event.is_from_news
        if is_from_news or note.passage or note.material or note.topic or note.part:
            self._add_words_for_report()
        # A pasted item may name residents and their troubles, as a kept workbook does.
        if self.note.material and may_see(viewer, PersonalData.WORKBOOK, entry.township.pk):
            self._add_box("material", "简报原文", "")
            self.fields["is_material_bound"] = forms.BooleanField(label=BIND_NEWS, required=False)
            self.initial["material"] = self.note.material
            self.initial["is_material_bound"] = self.note.is_released
            if self._event:
                self.fields["is_counted"] = forms.BooleanField(label=COUNT_NEWS, required=False)
                self.initial["is_counted"] = bool(self._event.news_genre)

    @property
    def _event(self) -> Event | None:
        return self.entry.shared if isinstance(self.entry.shared, Event) else None

    def _add_words_for_report(self) -> None:
        note = self.note
        if note.part:
            self.fields["part"] = forms.ChoiceField(
                label="写在报告的哪一部分", choices=StoryPart.choices, required=False
            )
        self._add_box("topic", "年度报告里的主题", "如：河道治理")
        self.fields["topic"].widget.attrs.update({"rows": 1, "data-line": "topic"})
        self._add_box("passage", "年度报告里照念的一段话", "不填，报告按主题和结果来写")
        if note.passage and not note.passage_for(self._event):
            self.fields["passage"].label = OTHER_DAY
        self.initial.update(part=note.part, topic=note.topic, passage=note.passage)

    def _add_box(self, column: str, label: str, placeholder: str) -> None:
        self.fields[column] = forms.CharField(
            label=label,
            max_length=getattr(RecordNote._meta.get_field(column), "max_length", None),
            required=False,
            widget=forms.Textarea({"rows": 3, "placeholder": placeholder}),
        )

    @property
    def boxes(self) -> list[forms.BoundField]:
        story = [self[COLUMNS[part]] for part in self.questions]
        first = ("part", "topic", "passage", "purpose")
        return [*(self[name] for name in first if name in self.fields), *story]

    @property
    def boxes_beside_account(self) -> list[forms.BoundField]:
        return [box for box in self.boxes if box.name in BOXES_BESIDE_ACCOUNT or box.value()]

    @property
    def has_account(self) -> bool:
        """Whether the reader sees an event's own account, which its sheet and news piece print."""
        return self._event is not None and "material" in self.fields

    @property
    def is_fold_open(self) -> bool:
        return bool(self.errors) or any(box.value() for box in self.boxes)

    @property
    def other_day(self) -> str:
        return self.note.other_day(self._event) if self.has_account else ""

    @cached_property
    def sources(self) -> list[PickableText]:
        """The record's texts and its news item, from which the clerk picks the story's words."""
        facts = ReportFacts(ReportScope(self.entry.township, Period.year(self.entry.year)))
        texts = [] if self.is_hidden else sources_of(self.entry.row, date.max)
        # A short cell that already stands in its box leaves nothing to pick.
        texts = [
            text for text in texts if as_statement(text.text) != (self.story[text.part] or None)
        ]
        picked = [pickable(text, facts, self[COLUMNS[text.part]].auto_id) for text in texts]
        if news := self.initial.get("material"):
            picked.append(pickable(StorySource("", "简报原文", news), facts))
        return picked

    @property
    def is_shown(self) -> bool:
        """Most records of a register need no story, so the card waits for a star or a proposal.

        A matter has no story to propose before it has a result.
        """
        if self.note.pk or self.papers:
            return True
        row = self.entry.row
        if isinstance(row, Opinion | Suggestion | Dispute):
            has_result = bool(self.story["result"] or getattr(row, "resulted_on", None))
            return has_result and bool(self.story.parts)
        return bool(self.story.parts)

    @property
    def is_empty(self) -> bool:
        return not (self.story.parts or self.note.pk)

    def store(self, by: Author) -> None:
        """Raises NamesResident, NotAllowed."""
        note, values = self.note, self.cleaned_data
        note.is_starred = values["is_starred"]
        if values["only_star"]:
            save_note(note=note, by=by)
            return
        texts = {part: values[COLUMNS[part]] for part in self.questions}
        # A box that was shown empty, or was not sent, declines no proposal.
        unseen = [p for p in texts if not (self.story[p] and self[COLUMNS[p]].data is not None)]
        for part in unseen:
            setattr(note, COLUMNS[part], "")
        if self.papers and self["purpose"].data is not None:
            note.purpose = "".join(values["purpose"].splitlines())
        note.part = values.get("part") or note.part
        if "topic" in self.fields and self["topic"].data is not None:
            note.topic = as_topic(values["topic"])
            refuse_private_words([note.topic], note.township)
        if "passage" in self.fields and self["passage"].data is not None:
            note.passage = "".join(values["passage"].splitlines())
            refuse_private_words([note.passage], note.township)
        before = cleared_account(note) if note.material and note.is_released else None
        digest = note.material_digest
        if "material" in self.fields:
            note.material = "\n".join(values["material"].splitlines())
            note.is_material_bound = values["is_material_bound"]
            if self.initial["is_material_bound"] and not note.is_material_bound:
                note.cleared_digest = ""
        seen = {part: text for part, text in texts.items() if text or part not in unseen}
        save_story(note=note, row=self.entry.row, texts=seen, by=by)
        if before and note.material and note.material_digest != digest:
            follow_account(note=note, before=before, by=by)
        if self._event and "is_counted" in self.fields and self["passage"].data is not None:
            count_news(self._event, note.material if values["is_counted"] else "", by)


@require_POST
def save_report_note(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    form = NoteForm(request.POST, entry=entry, viewer=desk.author)
    try:
        if form.is_valid():
            form.store(desk.author)
            if form.cleaned_data["paper"]:
                return _open_paper(form, desk)
            _confirm(request, form.note, entry)
            return redirect("row", slug, pk)
    except Refused as error:
        form.add_error(None, str(error))
    context = {"desk": desk, "register": entry.register, "row": entry.row, "report_note": form}
    return render(
        request, "desk/rows/refused_case.html", context, status=HTTPStatus.UNPROCESSABLE_ENTITY
    )


def _open_paper(form: NoteForm, desk: Desk) -> HttpResponse:
    """Go to the chosen paper. A news piece quotes the clerk, so its doubtful words come first."""
    entry, note, sent = form.entry, form.note, form.cleaned_data
    if sent["may_ask"] and sent["paper"] == FORM and form.has_account and note.material:
        if MaskingDoubts(desk.town, [note]):
            return redirect("row-doubts", entry.slug, entry.row.pk, FORM)
        if not note.is_released:
            release_news(note=note, by=desk.author)
    return redirect("report-page", paper_about(entry, sent["paper"], desk, sent["report"]).pk)


def paper_about(entry: RegisterRow, kind: str, desk: Desk, asker: int | None = None) -> Report:
    """Return the event's paper of that kind, new or with the story written in. Raises Refused."""
    note = note_of(entry)
    papers = Report.objects.filter(township=desk.town, form=kind, book=note.book, row=note.row)
    if report := (papers.filter(pk=asker) if asker else papers).order_by("pk").last():
        if not take_in_account(report=report, by=desk.author):
            take_in_statements(report=report, codes=(), by=desk.author)
        return report
    year = _year_of(entry, note)
    start = ReportStart(
        township=desk.town, year=year, period=Period.year(year), form=kind, book=note.book,
        row=note.row,
    )  # fmt: skip
    return start_report(start=start, by=desk.author)


def _year_of(entry: RegisterRow, note: RecordNote) -> int:
    day = value_at(entry.row, entry.register.day) if entry.register.day else None
    return int(day.year if day else note.year)


def _confirm(request: HttpRequest, note: RecordNote, entry: RegisterRow) -> None:
    """Show what the report will say, so that a star never does nothing in silence."""
    if not note.is_starred:
        messages.success(request, "已保存，这条记录没有标为写进报告。")
        return
    facts = ReportFacts(ReportScope(entry.township, Period.year(_year_of(entry, note))))
    if text := sentences_about(note, facts):
        messages.success(request, f"已标为写进报告，起草或刷新时会写入：{text}")
    else:
        messages.warning(request, "已标为写进报告。这条记录还写不成句子，请在“事例”里写一句。")
