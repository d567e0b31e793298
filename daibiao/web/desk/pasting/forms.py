"""The box, and what is asked about a pasted text beside the register's own form."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any, cast

from django import forms
from django.core.validators import MaxLengthValidator
from django.forms.boundfield import BoundField
from django.http import QueryDict
from django.utils import timezone
from django.utils.html import conditional_escape

from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Person
from daibiao.lib.names import read_names
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.news.days import VAGUE, Filing
from daibiao.news.drops import MAX_FILES
from daibiao.news.event_types import DISPUTE, STORY_TYPES
from daibiao.news.findings import Finding
from daibiao.news.headlines import propose_from_headline
from daibiao.news.own_news import (
    MAX_PASSAGE_LENGTH,
    OwnNews,
    as_passage,
    as_result,
    as_topic,
    may_be_bound,
    tells_of_plans,
)
from daibiao.news.proposal import MAX_CHARACTERS, propose
from daibiao.news.queries import RecordedEvent, events_near
from daibiao.office.entries.lookups import TownLookups, UnknownName
from daibiao.office.entries.sign_up_chains import ChainMatch, ChainQuestion
from daibiao.papers.reports.facts.material import NamesResident
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.hints import possible_residents
from daibiao.papers.reports.stories.sources import StorySource
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.records.catalogue.groups import applies_to
from daibiao.records.congress.starting_hour import parse_hour
from daibiao.web.desk.form_fields import MultilineField, YearField
from daibiao.web.desk.pasting.uploads import (
    MAX_TEXTS,
    PastedText,
    load_photo,
    sign_photo,
    thumbnail_address,
)
from daibiao.web.desk.picking import PickableText, pickable
from daibiao.web.desk.rows.report_note import BIND_NEWS, COUNT_NEWS
from daibiao.web.desk.rows.widgets import Offer, Reading
from daibiao.web.form_input import ListField, PresenceField, cleaned_or_refused
from daibiao.web.lenient_fields import FilesField

NEW = "new"
MAY_BE_A_NAME = "“{}”像是群众的姓名，报告和迎检台账里不写。请删去；不是姓名的，再按一次“登记”。"
UNDATED_PASSAGE = "这段话没有写月份，报告里也不会另加。请补上时间和事由；不补的，再按一次“登记”。"
PLANS_IN_RESULT = (
    "带“将”“下一步”“今后”的话像是打算，按台账起草时不作为结果写进去。"
    "请改写；不改的，再按一次“登记”。"
)
PLANS_MARK = "plans"
UNDATED_MARK = "undated"
NOTHING_PASTED = "请粘贴文字，或者选文件、照片。"
# What the marked words of a text gave.
LABELS = {
    "type": "种类",
    "day": "日期",
    "hours": "时间",
    "length": "误工时长",
    "title": "标题",
    "place": "地点",
    "organiser": "组织单位",
    "deputies": "参加代表（名）",
    "opinions": "意见建议（条）",
    "visitors": "接待群众（人次）",
}


class PasteForm(forms.Form):
    """The form into which the clerk pastes text or drops files to record an event.

    Once events are being confirmed, `event` holds the prefixes of their forms, and `waiting` those
    of the texts not shown yet. `further` is the button that records an event and asks for another
    from the same text. `has_news` says that the news items among the files were sent ahead.
    """

    text = MultilineField(label="文字", required=False, max_length=MAX_CHARACTERS)
    files = FilesField(label="文件、照片", most=MAX_FILES + 1)  # type: ignore[assignment]
    event = ListField(forms.SlugField(), required=False, validators=[MaxLengthValidator(MAX_TEXTS)])
    waiting = ListField(
        forms.SlugField(), required=False, validators=[MaxLengthValidator(MAX_TEXTS)]
    )
    further = PresenceField()
    has_news = PresenceField()

    def clean(self) -> None:
        data = self.cleaned_data
        if not (self.errors or data["text"] or data["files"] or data["event"] or data["has_news"]):
            self.add_error("text", NOTHING_PASTED)
        elif len(data.get("files", ())) > MAX_FILES:
            self.add_error("files", f"一次最多选{MAX_FILES}个文件，请分几次。")


class WaitingTextForm(forms.Form):
    """Hidden fields that carry a pasted text and its photographs until its turn comes."""

    file = forms.CharField(required=False)
    text = MultilineField(required=False, max_length=MAX_CHARACTERS)
    photos = ListField(forms.CharField(), required=False)

    def pasted(self) -> PastedText:
        """Return the carried text with its file name and photographs. Raises InvalidInput."""
        data = cleaned_or_refused(self)
        return PastedText(
            data["text"], data["file"], [*filter(None, map(load_photo, data["photos"]))]
        )


class RedrawForm(forms.Form):
    """The buttons that redraw the page without saving.

    `look`: another event kind or recorded event was chosen. `use`: a proposed correction was
    accepted.
    """

    look = PresenceField()
    use = PresenceField()


def _people(label: str) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label=label, required=False, widget=forms.CheckboxSelectMultiple
    )


class TextForm(forms.Form):
    """The inputs for a pasted text beside the register's form: kind, leave, wording, photos.

    Its choices come from the text, which is parsed again when it is posted. Data posted only to
    redraw the page is shown again without validation. `register` and `shown_type` say which
    register's form was on the page; `typed` holds the clerk's values from the forms before it.
    """

    is_wanted = forms.BooleanField(label="登记这一件", required=False, initial=True)
    same = forms.CharField(label="是不是已经登记过", required=False, widget=forms.Select)
    type = forms.ChoiceField(label="种类", required=False)
    is_plan = forms.BooleanField(label="还没有办，先记为计划；勾着的代表只算报名", required=False)
    is_whole_roll = forms.BooleanField(label="到场的代表勾全了，据此算人数", required=False)
    excused = _people("请假")
    reporters = _people("谁述职")
    other_reporters = forms.CharField(
        label="还有谁述职", required=False, help_text="写姓名，用顿号或空格隔开"
    )
    topic = forms.CharField(
        label="主题",
        required=False,
        widget=forms.TextInput(
            {"data-line": "topic", "placeholder": "在原文里选中几个字，如：河道治理"}
        ),
    )
    result = MultilineField(
        label="结果",
        required=False,
        widget=forms.Textarea(
            {"rows": 2, "data-line": "result", "placeholder": "办成了什么，再选中或点一句话"}
        ),
    )
    told = MultilineField(
        label="报告里照念的一段话",
        required=False,
        max_length=MAX_PASSAGE_LENGTH,
        help_text="一字不改地写进报告，代替主题。先点这一格，再点原文里的句子。",
        widget=forms.Textarea({"rows": 4, "data-line": "passage"}),
    )
    is_counted = forms.BooleanField(label=COUNT_NEWS, required=False)
    is_for_volume = forms.BooleanField(label=BIND_NEWS, required=False)
    photos = ListField(forms.CharField(), required=False)
    register = forms.CharField(required=False)
    shown_type = forms.CharField(required=False)
    typed = forms.CharField(required=False)
    confirmed = forms.CharField(required=False, widget=forms.HiddenInput)
    file = forms.CharField(required=False, widget=forms.HiddenInput)
    year = YearField(required=False, widget=forms.HiddenInput)
    is_further = forms.BooleanField(required=False, widget=forms.HiddenInput)
    text = MultilineField(required=False, max_length=MAX_CHARACTERS, widget=forms.HiddenInput)

    def __init__(
        self,
        data: QueryDict | None,
        *,
        prefix: str,
        known: TownLookups,
        pasted: PastedText | None = None,
    ) -> None:
        super().__init__(data, prefix=prefix)
        self.known, self.today = known, timezone.localdate()
        self._answered = (self["confirmed"].data or "").split()
        self.pasted = pasted or self._sent_text()
        filing = Filing(self.pasted.year, self.pasted.name)
        self.proposal = propose(self.pasted.text, known, self.today, filing)
        self._offer_kinds()
        self._offer_people("excused", self.proposal.excused)
        self._offer_people("reporters", self.proposal.present)
        for name in ("type", "same", "excused", "reporters"):
            self.fields[name].one_of_two = True  # type: ignore[attr-defined]  # not marked 可不填
        for number, question in enumerate(self.name_questions):
            self.fields[f"who-{number}"] = self._ask_who(question)
        if pasted:
            self.initial = self._carried_values() | self._proposed_values()
            self.fields["topic"].widget.attrs["data-proposed"] = self.initial.get("topic", "")
        elif RedrawForm(data).has_changed():
            self.initial, self.is_bound = {name: self[name].data for name in self.fields}, False

    def _sent_text(self) -> PastedText:
        try:
            year = self.fields["year"].clean(self["year"].data)
        except forms.ValidationError:
            year = None
        text = (self["text"].data or "")[: 2 * MAX_CHARACTERS]
        is_further = self.fields["is_further"].clean(self["is_further"].data)
        return PastedText(text, self["file"].data or "", year=year, is_further=is_further)

    def _offer_kinds(self) -> None:
        town = self.known.township
        parts: dict[str, list[tuple[str, str]]] = {}
        for key, kind in EVENT_TYPES.items():
            if applies_to(town, kind.register):
                parts.setdefault(kind.part, []).append((key, town.wording(kind.name)))
        if self.proposal.is_news or self.keeps_text:
            parts["不是一次活动"] = [(key, self._kind_labels[key]) for key in STORY_TYPES]
        cast(forms.ChoiceField, self.fields["type"]).choices = [("", "请选择"), *parts.items()]

    def _carried_values(self) -> dict[str, Any]:
        pasted = self.pasted
        return {
            "file": pasted.name,
            "year": pasted.year,
            "is_further": pasted.is_further,
            "text": pasted.text,
        }

    def _proposed_values(self) -> dict[str, Any]:
        if self.pasted.is_further:  # what was read belongs to the event that is recorded
            return {"same": NEW if self.proposal.alike else ""}
        proposal = self.proposal
        is_own = bool(self.pasted.name) and proposal.is_news
        from_headline = propose_from_headline(proposal.source.headline, proposal.description)
        return {
            "type": proposal.description.type,
            "is_plan": self._is_still_to_begin,
            "same": proposal.same.key if proposal.same else "",
            "excused": [match.person.pk for match in proposal.excused],
            "photos": [*map(sign_photo, self.pasted.photos)],
            "is_counted": is_own,
            "is_for_volume": is_own and may_be_bound(self.pasted.text, self._facts),
            **(from_headline if proposal.is_news and not proposal.same else {}),
        }

    @property
    def _is_still_to_begin(self) -> bool:
        """Whether the text announces an event later today; False if it names no hour."""
        proposal = self.proposal
        if proposal.is_news or proposal.found.day != self.today:
            return False
        hour = parse_hour(proposal.description.hours)
        return hour is not None and hour > timezone.localtime().time()

    @cached_property
    def _findings(self) -> list[Finding]:
        """The values found in the text; for a further event of that text they are only offered."""
        findings = self.proposal.findings
        return [replace(f, is_offer=True) if self.pasted.is_further else f for f in findings]

    @cached_property
    def _facts(self) -> ReportFacts:
        return ReportFacts(ReportScope(self.known.township, Period.year(self.known.year)))

    def _offer_people(self, name: str, matches: Iterable[ChainMatch]) -> None:
        """Set a field's choices to the matched deputies, except those matched by a nickname.

        Those appear among the name questions, where the clerk can change them.
        """
        field = self.fields[name]
        assert isinstance(field, forms.ChoiceField)  # noqa: S101 - declared above
        field.choices = [
            (m.person.pk, self.known.called(m.person)) for m in matches if not m.nickname
        ]

    @cached_property
    def name_questions(self) -> list[ChainQuestion]:
        remembered = [
            ChainQuestion(match.nickname, "", (match,), match.nickname, match.presence)
            for match in self.proposal.attendees.meant
            if match.nickname
        ]
        return [*self.proposal.attendees.asked, *remembered]

    def _ask_who(self, question: ChainQuestion) -> forms.ChoiceField:
        likely = [match.person for match in question.may_be]
        anyone = self.known.persons if question.nickname else ()
        rest = [p for p in anyone if p.pk in self.known.in_office and p not in likely]
        is_remembered = not question.why
        answers = [
            (value, self._describe_answer(question, match))
            for value, match in question.options.items()
        ]
        unanswered = "以后再确认" if self.proposal.is_planned else "不计入"
        return forms.ChoiceField(
            label=f"“{question.line}”",
            required=False,
            choices=[("", unanswered), *answers, *((p.pk, self.known.called(p)) for p in rest)],
            initial=likely[0].pk if is_remembered else question.guess or "",
            help_text=conditional_escape(
                "上次认的是这一位；不对可以改。"
                if is_remembered
                else "是哪位代表？选一次，以后就认得。"
                if question.nickname
                else question.why
            ),
        )

    def _describe_answer(self, question: ChainQuestion, match: ChainMatch) -> str:
        name = self.known.called(match.person)
        return f"{name} {match.answer}" if question.is_undecided else name

    def preselect_answers(self, marks: Mapping[int, str]) -> None:
        """Preselect each "who is this?" choice that fits the event's stored attendance.

        `marks` has each deputy's presence by person id, which the clerk may already have corrected.
        """
        for number, asked in enumerate(self.name_questions):
            fitting = [
                key for key, m in asked.options.items() if marks.get(m.person.pk) == m.presence
            ]
            if len(fitting) == 1 and not asked.nickname:
                self.initial.setdefault(f"who-{number}", fitting[0])

    def offer_recorded(self, alike: Sequence[RecordedEvent]) -> dict[str, RecordedEvent]:
        """Offer `alike` and the events of nearby weeks to merge into; return them by key."""
        offered = {one.key: one for one in (*alike, *events_near(self.known.township, self.today))}
        self.recorded = offered
        must_choose = bool(alike) or self.proposal.type is None
        unchosen = (
            [("", "请选择"), (NEW, "是另一件事，新登记")] if must_choose else [("", "新登记一条")]
        )
        self.fields["same"].widget.choices = [
            *unchosen,
            *(
                (key, f"就是已登记的“{one.event.title}”（{one.day}）")
                for key, one in offered.items()
            ),
        ]
        return offered

    # What the template shows.

    @property
    def keeps_text(self) -> bool:
        """Whether the text reports on a past event, and so is stored for writing reports."""
        is_report = self.proposal.is_news or (self.pasted.name and not self.proposal.is_planned)
        return bool(is_report) and not self.pasted.is_further

    @property
    def source(self) -> PickableText:
        """The pasted text split into sentences, with the words that gave a form value marked."""
        origins = {finding.words: LABELS[finding.field] for finding in self._findings}
        text = StorySource("", self.pasted.name or "原文", self.pasted.text)
        return pickable(text, self._facts, origins=origins, by_sentence=True)

    @property
    def _kind_labels(self) -> dict[str, str]:
        town = self.known.township
        return {
            key: f"{kind.part} › {town.wording(kind.name)}"
            for key, kind in EVENT_TYPES.items()
            if applies_to(town, kind.register)
        } | {
            key: "矛盾纠纷" if key == DISPUTE else f"事例 › {part.label}"
            for key, part in STORY_TYPES.items()
        }

    @property
    def _may_be_story(self) -> bool:
        """Whether the news may be an example case, not an event: its kind or day is unknown."""
        return self.keeps_text and not (self.proposal.type and self.proposal.found.day)

    def reading_of(self, name: str) -> Reading | None:
        """Return a field's source words and suggested values from the text, or None if none."""
        findings = [finding for finding in self._findings if finding.field == name]
        offers = tuple(Offer(f.value, f.value, f.words) for f in findings if f.is_offer)
        origin = next((f.words for f in findings if not f.is_offer and name != "title"), "")
        return Reading(origin, offers) if findings else None

    @property
    def kind_reading(self) -> Reading:
        reading, labels = self.reading_of("type") or Reading(), self._kind_labels
        keys = [offer.value for offer in reading.offers if offer.value in labels]
        if self._may_be_story:
            keys.append("story_suggestions" if "建议" in self.pasted.text else "story_deputies")
        return replace(reading, offers=tuple(Offer(key, labels[key], "") for key in keys))

    @property
    def question_fields(self) -> list[BoundField]:
        return [self[f"who-{number}"] for number in range(len(self.name_questions))]

    @property
    def photo_choices(self) -> list[tuple[str, str, str, bool]]:
        """The signed value, name and thumbnail of each photograph, and whether it is ticked."""
        ticked = self["photos"].value() or ()
        offered = [*ticked, *map(sign_photo, self.pasted.guessed)]
        loaded = ((signed, load_photo(signed)) for signed in offered)
        return [
            (signed, photo.name, thumbnail_address(photo), signed in ticked)
            for signed, photo in loaded
            if photo
        ]

    # Validation.

    def clean_other_reporters(self) -> list[Person]:
        try:
            return [self.known.person(n) for n in read_names(self.cleaned_data["other_reporters"])]
        except UnknownName as error:
            near = f"（是不是：{'、'.join(error.near)}）" if error.near else ""
            raise forms.ValidationError(f"{error.message}{near}。") from error

    def clean_topic(self) -> str:
        return self._words_for_report(as_topic, self.cleaned_data["topic"])

    def clean_result(self) -> str:
        result = self._words_for_report(as_result, self.cleaned_data["result"])
        if tells_of_plans(result) and PLANS_MARK not in self._answered:
            self._remember_asked([PLANS_MARK])
            self.add_error("result", PLANS_IN_RESULT)
        return result

    def _words_for_report(self, read: Callable[[str], str], typed: str) -> str:
        try:
            return self.without_residents(read(typed))
        except Refused as error:
            raise forms.ValidationError(str(error)) from error

    def clean_told(self) -> str:
        told = as_passage(self.cleaned_data["told"])
        if len(told) > MAX_PASSAGE_LENGTH:
            raise forms.ValidationError(f"最多{MAX_PASSAGE_LENGTH}个字，请删减。")
        if vague := VAGUE.search(told):
            raise forms.ValidationError(f"报告里不说“{vague[0]}”，请改成月份或日期。")
        is_undated = told and "月" not in told
        if is_undated and UNDATED_MARK not in self._answered:
            self._remember_asked([UNDATED_MARK])
            self.add_error("told", UNDATED_PASSAGE)
        return self.without_residents(told)

    def without_residents(self, words: str) -> str:
        """Return the words, or raise ValidationError if they name a known resident.

        A word that only may be a name is refused once; sending it again confirms it.
        """
        if not words:
            return words
        if name := self._facts.residents.find(words):
            raise forms.ValidationError(str(NamesResident(name)))
        possible = possible_residents(words, self._facts.public_names)
        if names := [name for name in possible if name not in self._answered]:
            self._remember_asked(names)
            raise forms.ValidationError(MAY_BE_A_NAME.format("、".join(names)))
        return words

    def clean_photos(self) -> list[Attachment]:
        photos = [load_photo(signed) for signed in self.cleaned_data["photos"]]
        if not all(photos):
            self.add_error(None, "有的照片放得太久，已经不在了。请登记后到记录里重新添加。")
        return [photo for photo in photos if photo]

    # What a valid form says.

    @property
    def own_news(self) -> OwnNews:
        data = self.cleaned_data
        return OwnNews(
            topic=data["topic"],
            result=data["result"],
            told=data["told"],
            is_counted=data["is_counted"],
            is_bound=data["is_for_volume"],
        )

    @property
    def leaves_and_sign_ups(self) -> list[ChainMatch]:
        proposal, ticked = self.proposal, self.cleaned_data["excused"]
        signed_up = proposal.signed_up if proposal.is_planned else []
        excused = [match for match in proposal.excused if str(match.person.pk) in ticked]
        return [match for match in (*signed_up, *excused) if not match.nickname]

    @property
    def reporting_deputies(self) -> list[Person]:
        data = self.cleaned_data
        ticked = [person for person in self.known.persons if str(person.pk) in data["reporters"]]
        return [*ticked, *data["other_reporters"]]

    @cached_property
    def _answers(self) -> list[tuple[ChainQuestion, ChainMatch]]:
        answers = []
        for number, asked in enumerate(self.name_questions):
            anyone = {str(one.pk): ChainMatch(one, asked.presence) for one in self.known.persons}
            if match := (anyone | asked.options).get(self.cleaned_data[f"who-{number}"]):
                answers.append((asked, match))
        return answers

    @property
    def identified(self) -> list[ChainMatch]:
        """The deputies whom the clerk recognised in the unclear lines."""
        return [match for _, match in self._answers]

    @property
    def unidentified_lines(self) -> list[str]:
        answered = [asked for asked, _ in self._answers]
        return [asked.line for asked in self.name_questions if asked not in answered]

    @property
    def nicknames(self) -> dict[str, Person]:
        return {asked.nickname: match.person for asked, match in self._answers if asked.nickname}

    def _remember_asked(self, marks: Sequence[str]) -> None:
        """Add these warnings' keys to the redrawn form, so that posting again confirms them."""
        changed = QueryDict(mutable=True)
        changed.update(self.data)
        changed[self.add_prefix("confirmed")] = " ".join([self["confirmed"].data or "", *marks])
        self.data = changed
