"""The form that chooses a new report's source and period."""

from dataclasses import replace
from functools import cached_property
from pathlib import PurePath
from typing import Any

from django import forms
from django.core.files.base import ContentFile
from django.utils import timezone

from daibiao.core.audit.reading import snapshot
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.creation import NO_TEMPLATE, ReportStart
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.editing.from_records.first_draft import (
    EventChoice,
    deputy_named_in,
    events_for,
    opens_new_term,
)
from daibiao.papers.reports.editing.storage import MAX_NAME_CHARS
from daibiao.papers.reports.export.templates import (
    document_to_fill,
    document_to_renew,
    save_town_template,
    text_of_template,
)
from daibiao.papers.reports.export.word_files import store_checked_upload, word_file_of
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling import sample_template
from daibiao.papers.reports.filling.file_purpose import FilePurpose, purpose_of
from daibiao.papers.reports.filling.verification import verify_upload
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.periods import ReportSpan, custom_span
from daibiao.papers.reports.queries import (
    draft_of_report,
    is_borrowed,
    spans,
    templates_of,
)
from daibiao.papers.reports.scopes.paper_scope import WHOLE_TOWN, scope_of
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.reports.writing.outlines import BY_SLUG, main_form
from daibiao.papers.reports.writing.outlines.described import OTHER, READY_LINES
from daibiao.papers.reports.writing.outlines.titles import kind_of_paper
from daibiao.text.documents.reader import MAX_FILE_BYTES
from daibiao.text.prose.document import parse
from daibiao.text.prose.reported_year import Basis
from daibiao.web.date_fields import DayField, fix_year
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import parse_number
from daibiao.web.desk.report.paper_scope import ScopeChoices
from daibiao.web.form_input import PresenceField

FILE = "file"
BLANK = "blank"
OWN = "own"
LENGTHS = (
    (ParagraphLength.SHORT.value, "简短"),
    (ParagraphLength.USUAL.value, "适中"),
    (ParagraphLength.LONG.value, "详细"),
)
REPORT = "report-"


class NewReportForm(forms.Form):
    """The source and period of a new report, and the deputy or event that it is about, if any.

    `source` is an upload or its pasted `text`, a built-in report, a blank page, a saved template's
    id, or an earlier report: report-7. A description in `about`, or a `ready` one, replaces the
    source, and may concern one `subject`, a deputy or an event.

    A file or template is filled for `subject` and `span`, or else for those that its text names;
    its text also decides whether it is filled in, updated from last year or checked. `pattern` is a
    saved template for a chat model to imitate, whatever the source.
    """

    source = forms.ChoiceField(label="从哪里写起")
    file = forms.FileField(label="文件", required=False, allow_empty_file=True)
    text = forms.CharField(label="粘贴的全文", required=False)
    name = forms.CharField(label="名称", max_length=100, required=False)
    length = forms.ChoiceField(label="篇幅", choices=LENGTHS, required=False)
    record = forms.RegexField(r"^[a-z-]+:[0-9]{1,15}$", label="写哪一件事", required=False)
    span = forms.ChoiceField(label="写哪一段时间", required=False)
    first = DayField(label="从", required=False, help_text="选“自己定”时填，可写 0101、1月1日")
    last = DayField(label="到", required=False, help_text="选“自己定”时填，可写 0630、昨天")
    cut_off = DayField(
        label="数字算到哪一天", required=False, help_text="空着就算到那段时间的最后一天"
    )
    choose_cases = forms.BooleanField(required=False, widget=forms.HiddenInput)
    by_model = PresenceField()
    sample = PresenceField()
    pattern = forms.CharField(required=False, widget=forms.HiddenInput)
    about = forms.CharField(label="要写什么", required=False)
    ready = forms.ChoiceField(choices=[(key, key) for key in READY_LINES], required=False)
    described = PresenceField()
    requirement = forms.CharField(label="上级的通知", required=False)
    subject = forms.RegexField(
        rf"^(?:{WHOLE_TOWN}|[a-z-]+:[0-9]{{1,15}})$", label="写谁或写哪一件事", required=False
    )

    def __init__(
        self, *args: Any, desk: Desk, templates: list[Template], asked: str = "", **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        asked = self.data.get("source", asked)
        self.desk, self.past, self.content = desk, UploadedReport(NO_TEMPLATE), b""
        self.past_text, self.notices = "", list[str]()
        self.templates = {str(template.pk): template for template in templates}
        key = parse_number(asked.removeprefix(REPORT)) if asked.startswith(REPORT) else -1
        self.earlier = Report.objects.filter(township=desk.town, pk=key).first()
        self.spans = {span.key: span for span in spans(desk.town, desk.year, desk.period)}
        built_in = [
            slug
            for slug, form in BY_SLUG.items()
            if form.scope != "county" and form.is_for(desk.town)
        ]
        earlier = [asked] if self.earlier else []
        self._choices("source", [FILE, BLANK, *built_in, *self.templates, *earlier])
        self._choices("span", [*self.spans, OWN])
        fix_year(self.fields.values(), desk.year)
        self.initial = {
            "source": asked if asked in {*built_in, *earlier} else self._usual_form(),
            "span": next(iter(self.spans)),
            "length": ParagraphLength.USUAL.value,
        }

    def _usual_form(self) -> str:
        is_term_over = not self.desk.town.is_street and self.is_first_session
        return "term" if is_term_over else main_form(self.desk.town)

    @property
    def is_upload(self) -> bool:
        return bool(self.data.get("source") == FILE)

    @property
    def upload_name(self) -> str:
        """The file's name, or the first line of a pasted text."""
        file, title = self.cleaned_data["file"], self.past.text.strip().partition("\n")[0]
        return (PurePath(file.name).stem if file else title)[:MAX_NAME_CHARS] or "文稿"

    @cached_property
    def scope_choices(self) -> ScopeChoices:
        return ScopeChoices.of(self.desk.town, self.desk.year)

    def _text_of(self, source: str) -> str:
        """Return the text of the upload or a saved template; "" for any other source."""
        return (
            text_of_template(self.templates[source]) if source in self.templates else self.past.text
        )

    @cached_property
    def is_first_session(self) -> bool:
        return opens_new_term(ReportFacts(ReportScope(self.desk.town, self.desk.period)))

    @property
    def ready_lines(self) -> dict[str, tuple[str, str]]:
        worded = self.desk.town.wording
        head = worded("人大主席")[-2:]  # 主任 in a street
        return {
            key: (name.replace("主席", head), worded(line))
            for key, (name, line) in READY_LINES.items()
        }

    @property
    def subjects(self) -> list[tuple[str, str]]:
        deputies = Person.objects.filter(township=self.desk.town).order_by("name")
        return [
            *((f"{event.register_slug}:{event.row}", event.label) for event in self.events),
            *(
                (f"{DEPUTY}:{key}", f"{name}代表")
                for key, name in deputies.values_list("pk", "name")
            ),
        ]

    @cached_property
    def events(self) -> list[EventChoice]:
        return events_for(BY_SLUG["bulletin"], ReportScope(self.desk.town, self.desk.period))

    def _choices(self, name: str, keys: list[str]) -> None:
        field = self.fields[name]
        if isinstance(field, forms.ChoiceField):
            field.choices = [(key, key) for key in keys]

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        is_blank_for_model = cleaned.get("source") == BLANK and cleaned.get("by_model")
        if any(cleaned.get(name) for name in ("about", "ready", "described")) or is_blank_for_model:
            cleaned |= {"source": OTHER.slug, "by_model": True}
        if cleaned.get("pattern") in self.templates:
            cleaned |= {"source": cleaned["pattern"], "by_model": True}
        if cleaned.get("sample"):
            data = sample_template.sample_file(self.desk.town.name, self.desk.year)
            file = ContentFile(data, name=f"{sample_template.NAME}.docx")
            cleaned |= {"file": file, "name": sample_template.NAME}
        if cleaned.get("source") == FILE:
            self._read(cleaned.get("file"), cleaned.get("text", ""))
        elif cleaned.get("file") or cleaned.get("text"):
            self.add_error("file", "上传或粘贴了一份，又另选了一份。请只留一样，再试一次。")
        if not self.errors:
            cleaned["chosen"] = self._chosen(cleaned)
        return cleaned

    def _span_named_in(self, text: str) -> ReportSpan:
        """Return the reporting period that the text names, in the desk's year or a later one.

        A text about a later year than the desk's is no old template, so it keeps that year.
        """
        town, year = self.desk.town, parse(text).reported_year(Basis.STATED) or 0
        is_later = self.desk.year < year <= year_reported_on(town.pk, timezone.localdate())
        choices = ScopeChoices.of(town, year) if is_later else self.scope_choices
        return choices.span_for("", text)

    def _chosen(self, values: dict[str, Any]) -> ReportSpan | None:
        """Return the chosen period up to the cut-off day, or add an error and return None."""
        span = self.spans.get(values.get("span") or OWN)
        first, last, cut_off = values.get("first"), values.get("last"), values.get("cut_off")
        if not (values.get("span") or first or last) and (text := self._text_of(values["source"])):
            span = self._span_named_in(text)
        if span is None:
            if not first or not last:
                self.add_error("last", "自己定日期时，请把“从”和“到”两天都填上。")
                return None
            if first > last:
                self.add_error("last", "截止日早于期初，请改一改。")
                return None
            span = custom_span(first, last)
        if cut_off and cut_off not in span.period:
            self.add_error("cut_off", "这一天不在所选的时间里，请改一改，或者空着。")
            return None
        today = timezone.localdate()
        return span.cut(cut_off or (today if today in span.period else span.period.last))

    def _read(self, file: Any, text: str) -> None:
        if file and text:
            self.add_error("file", "既选了文件又粘贴了文字，请只留一样。")
            return
        if not (file or text):
            self.add_error("file", "请选择文件，或者粘贴全文。")
            return
        self.content = text.encode() or file.read(MAX_FILE_BYTES + 1)
        try:
            self.past = parse_file(self.content)
        except Refused as error:
            self.add_error("file", str(error))

    def start(self, by: Author) -> ReportStart:
        """Return the parameters of the new report; a file to fill is saved as a template.

        If a chat model is to write it, an earlier report supplies only its kind and `past_text`.
        """
        start = self._start(by)
        if not self.cleaned_data["by_model"]:
            return start
        self.past_text = draft_of_report(start.earlier).text if start.earlier else start.pattern
        if start.form:
            return replace(start, for_model=True)
        if start.earlier and start.earlier.is_described:
            return replace(start, earlier=None, form=OTHER.slug, about=start.earlier.about)
        title = start.pattern.strip().partition("\n")[0]
        form = start.earlier.form if start.earlier else kind_of_paper(title, self.desk.town)
        return ReportStart(
            township=start.township,
            year=start.year,
            period=start.period,
            form=form if form in BY_SLUG else main_form(self.desk.town),
            pattern=start.pattern,
            is_borrowed=start.is_borrowed,
            length=ParagraphLength(int(self.cleaned_data["length"] or ParagraphLength.USUAL)),
        )

    def _start(self, by: Author) -> ReportStart:
        cleaned, town = self.cleaned_data, self.desk.town
        span: ReportSpan = cleaned["chosen"]
        start = ReportStart(
            township=town,
            year=span.period.last.year,
            period=span.period,
            span=span,
            name=cleaned["name"],
        )
        if cleaned["source"] == OTHER.slug:
            return self._described(start)
        if cleaned["source"] in BY_SLUG:
            register_slug, _, key = cleaned["record"].partition(":")
            return replace(
                start,
                form=cleaned["source"],
                length=ParagraphLength(int(cleaned["length"] or ParagraphLength.USUAL)),
                book=register_slug,
                row=int(key) if key else None,
            )
        if cleaned["source"] == BLANK:
            return start
        if self.earlier and cleaned["source"].startswith(REPORT):
            return replace(start, earlier=self.earlier, word_file=word_file_of(self.earlier))
        purpose = purpose_of(self._text_of(cleaned["source"]), start.year, town.name)
        if purpose is FilePurpose.CHECK and cleaned["source"] == FILE and not cleaned["by_model"]:
            return self._to_check(start)
        template = self._get_or_save_template(by)
        load = document_to_fill if purpose is FilePurpose.FILL else document_to_renew
        pattern = text_of_template(template)  # without residents, as a model may get it
        scope = self.scope_of(pattern)
        return replace(
            start,
            template=load(template),
            pattern=pattern,
            is_borrowed=is_borrowed(template),
            only_fills=purpose is FilePurpose.FILL,
            pictures=[file for file in files_of(template) if file.is_picture],
            word_file=word_file_of(template),
            book=scope.register_slug,
            row=scope.row,
        )

    def scope_of(self, text: str) -> ReportScope:
        """Return whom and which period the report covers: as chosen, or else as the text says."""
        period = self.cleaned_data["chosen"].period
        subject = self.scope_choices.subject_for(self.cleaned_data["subject"], text, period)
        return scope_of(self.desk.town, period, subject)

    def as_written(self) -> UploadedReport:
        """Return the parsed upload, without treating its gaps as blanks to fill. Raises Refused."""
        return parse_file(self.content, with_blanks=False)

    def _to_check(self, start: ReportStart) -> ReportStart:
        """Return the parameters for checking a finished upload, unchanged. Raises Refused."""
        upload, scope = self.as_written(), self.scope_of(self.past.text)
        with snapshot():
            paper = verify_upload(upload, recent_facts(scope))
        own_file = store_checked_upload(upload.package, paper.draft) if upload.package else None
        self.notices = [*paper.notices]
        if upload.package and not own_file:
            self.notices.append("这个文件的版式不能保留，导出时会按公文版式重排。")
        return replace(
            start,
            book=scope.register_slug,
            row=scope.row,
            written=paper.draft,
            brought=upload.pictures,
            word_file=own_file,
        )

    def _described(self, start: ReportStart) -> ReportStart:
        """Return the parameters of a report written from a description, or else from its name."""
        cleaned = self.cleaned_data
        line = cleaned["about"] or cleaned["name"]
        if cleaned["ready"]:
            line = "，".join(
                filter(None, [self.ready_lines[cleaned["ready"]][1], cleaned["about"]])
            )
        register_slug, _, key = cleaned["subject"].removeprefix(WHOLE_TOWN).partition(":")
        row = int(key) if key else deputy_named_in(line, self.desk.town)
        return replace(
            start,
            form=OTHER.slug,
            about=line,
            requirement=cleaned["requirement"],
            length=ParagraphLength(int(cleaned["length"] or ParagraphLength.USUAL)),
            book=register_slug or (DEPUTY if row else ""),
            row=row,
        )

    def _get_or_save_template(self, by: Author) -> Template:
        cleaned, town = self.cleaned_data, self.desk.town
        if cleaned["source"] != FILE:
            return templates_of(town).defer(None).get(pk=cleaned["source"])
        return save_town_template(township=town, name=self.upload_name, past=self.past, by=by)
