"""Write one line of a list through the same path as the register's form."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from http import HTTPStatus

from django.core.exceptions import ValidationError

from daibiao.core.audit.acts import undoable
from daibiao.core.registers.author import Author
from daibiao.core.registers.rules import Question
from daibiao.core.registers.undoing import CannotUndo, load_act, with_parts
from daibiao.lib.masks import mask_phones
from daibiao.lib.starred_text import UnknownMask, require_no_new_masks, restore_starred
from daibiao.office.entries.actions import (
    NON_FIELD,
    EditConflict,
    InvalidForm,
    SubmittedForm,
    load,
    register_row,
)
from daibiao.office.entries.edit_conflicts import with_others_as_empty
from daibiao.office.entries.form_fields import InputType, get_form_field
from daibiao.office.entries.form_hints import find_similar_row
from daibiao.office.entries.form_parser import FieldError, ParsedForm
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.next_records import correct_row
from daibiao.office.entries.opinion_lines import OPINIONS, change_line, register_line
from daibiao.office.entries.reception_lines import change_reception
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.undo import may_take_back, take_back
from daibiao.web.desk.access import Desk
from daibiao.web.desk.registers.typed_heads import (
    HEAD,
    QUESTION,
    UnknownHead,
    ask_about_head,
    deputies_with_households,
    near_heads,
    refuse_day_as_head,
)
from daibiao.web.desk.rows import defaults
from daibiao.web.desk.rows.access import get_register
from daibiao.web.readers import current_reader

MAX_CELL_LENGTH = 10_000
DECIDER = "decided_by"
DECIDER_MISSING = "主办单位等栏由主席团决定，照纸上抄的，请填“批示人”"
STARS_OUT_OF_PLACE = "这一格里有隐藏的号码，请打开这一条，用“修改”来改"
SAME_AS_STORED = Question("same_as_stored", "这一天已有一条同样的记录，再登记就是两条")
TEXT_INPUTS = frozenset({InputType.LINE, InputType.TEXT, InputType.ITEMS})


@dataclass(frozen=True)
class Outcome:
    """What came of one line: its `entry` and the `act` that wrote it, or why nothing was written.

    `instead` are (label, field, text) of the corrections that one press makes.
    """

    status: HTTPStatus = HTTPStatus.UNPROCESSABLE_ENTITY
    entry: RegisterRow | None = None
    act: str = ""
    notice: str = ""
    wrong: Mapping[str, FieldError] = field(default_factory=dict)
    questions: Sequence[Question] = ()
    near_heads: Sequence[str] = ()

    @property
    def is_saved(self) -> bool:
        return self.status == HTTPStatus.OK

    @property
    def instead(self) -> list[tuple[str, str, str]]:
        near = [(head, HEAD, head) for head in self.near_heads]
        doubts = [(name, error.instead) for name, error in self.wrong.items()]
        doubts += [(question.field, question.instead) for question in self.questions]
        return near + [(label, name, text) for name, instead in doubts for label, text in instead]


def refused(message: str, status: HTTPStatus = HTTPStatus.UNPROCESSABLE_ENTITY) -> Outcome:
    return Outcome(status, wrong={NON_FIELD: FieldError(message)})


@dataclass
class LineWriter:
    """Writes lines for one request. `decided_by` signed what only the presidium may decide."""

    desk: Desk
    known: TownLookups
    decided_by: str = ""

    def write(self, form: SubmittedForm, entry: RegisterRow | None, act: str = "") -> Outcome:
        """Register the line, or correct `entry` by it, as the act with that token or a new one."""
        try:
            _check_lengths(form)
            refuse_day_as_head(form)
            # The head is asked about below, where the near names can be offered.
            by = self._author(form, is_stored=entry is not None).confirming([QUESTION.mark])
            with undoable(act) as token:
                if entry:
                    notice = self._correct(entry, form, by)
                    saved = load(entry.slug, entry.row.pk, self.known)
                else:
                    notice, saved = "", self._register(form, by)
                ask_about_head(saved, form, lambda: self._paired_deputies)
        except UnknownHead as error:
            near = near_heads(self.desk, error.visit)
            return Outcome(questions=(QUESTION,), near_heads=near)
        except InvalidForm as error:
            return Outcome(wrong=error.typed.wrong, questions=error.typed.questions)
        except ValidationError as error:
            return refused("".join(error.messages))
        except EditConflict as error:
            return Outcome(HTTPStatus.CONFLICT, wrong=_clashes(error, form))
        finally:
            self._forget_units(form)
        return Outcome(HTTPStatus.OK, saved, token, notice)

    @cached_property
    def _paired_deputies(self) -> frozenset[int]:
        return deputies_with_households(self.desk)

    def _author(self, form: SubmittedForm, *, is_stored: bool) -> Author:
        """Return who writes; a cell that the presidium decides needs its signer."""
        is_decided = any(
            get_form_field(form.slug, name).column.presidium_only and (text or is_stored)
            for name, text in form.texts.items()
        )
        if self.desk.decides or not is_decided:
            return self.desk.author
        if not self.decided_by:
            wrong = {DECIDER: FieldError(DECIDER_MISSING)}
            raise InvalidForm(ParsedForm(dict(form.texts), wrong=wrong))
        return self.desk.author.on_paper(self.desk.town.pk, self.decided_by)

    def _register(self, form: SubmittedForm, by: Author) -> RegisterRow:
        texts = defaults.default_values(form.slug, self.known)
        # The form shows today as its day; a line that was left without one is asked for it.
        texts |= {get_register(form.slug).day: "", **filled(form.texts)}
        form = replace(form, texts=texts)
        # Registering a reception asks by itself, unless it completes a planned day.
        is_asked = SAME_AS_STORED.mark in form.confirmed or form.slug == "receptions"
        if not is_asked and find_similar_row(form, self.known):
            raise InvalidForm(ParsedForm(dict(texts), questions=(SAME_AS_STORED,)))
        register = register_line if form.slug == OPINIONS else register_row
        return register(form=form, known=self.known, by=by)

    def _correct(self, entry: RegisterRow, form: SubmittedForm, by: Author) -> str:
        texts = _without_masks(entry, form.texts, self.known)
        form = replace(form, texts=texts, seen=with_others_as_empty(form.seen, texts))
        if form.slug == OPINIONS:
            return change_line(entry=entry, form=form, known=self.known, by=by)
        if form.slug == "receptions":
            return change_reception(entry=entry, form=form, known=self.known, by=by)
        return correct_row(entry=entry, form=form, known=self.known, by=by)[1]

    def _forget_units(self, form: SubmittedForm) -> None:
        """Let the next line find a unit that this one has added."""
        inputs = {get_form_field(form.slug, name).how for name in filled(form.texts)}
        if InputType.UNIT in inputs:
            vars(self.known).pop("units", None)


def filled(texts: Mapping[str, str]) -> dict[str, str]:
    """Return the cells that are not empty: an empty one of a new row keeps its default."""
    return {name: text for name, text in texts.items() if text.strip()}


def _check_lengths(form: SubmittedForm) -> None:
    wrong = {
        name: FieldError(f"一格最多{MAX_CELL_LENGTH}个字，现在是{len(text)}个字")
        for name, text in form.texts.items()
        if len(text) > MAX_CELL_LENGTH
    }
    if wrong:
        raise InvalidForm(ParsedForm({}, wrong=wrong))


def _without_masks(
    entry: RegisterRow, texts: Mapping[str, str], known: TownLookups
) -> dict[str, str]:
    """Return the texts with the names and telephones that the list had starred in them."""
    starred = {
        name
        for name, text in texts.items()
        if "*" in text and get_form_field(entry.slug, name).how in TEXT_INPUTS
    }
    whole = dict(texts)
    for name, stored in build_form_texts(entry, known, starred).items():
        shown = mask_phones(current_reader().hide_people(stored))
        if len(shown) != len(stored):  # a telephone that was written with spaces
            raise InvalidForm(ParsedForm({}, wrong={name: FieldError(STARS_OUT_OF_PLACE)}))
        try:
            whole[name] = restore_starred(texts[name].replace("\r\n", "\n"), shown, stored)
            require_no_new_masks(whole[name], stored)
        except UnknownMask as error:
            raise InvalidForm(ParsedForm({}, wrong={name: FieldError(str(error))})) from error
    return whole


def _clashes(error: EditConflict, form: SubmittedForm) -> dict[str, FieldError]:
    """Return an error for each of the line's cells that somebody else has changed meanwhile."""
    wrong = {}
    for name in error.theirs & form.texts.keys():
        column = get_form_field(form.slug, name).column
        text = column.label(error.now[name]) or "空"
        theirs = "别人改过" if column.restricted else f"改成“{mask_phones(text)}”"
        wrong[name] = FieldError(
            f"“{column.heading}”刚被{theirs}，您写的还没有保存。要用您写的，再按回车"
        )
    return wrong


def undo_line(entry: RegisterRow, token: str, by: Author) -> Outcome:
    """Take back the act with this token, if it wrote the row and nothing was built on it."""
    act = load_act(token)
    try:
        if not (act and may_take_back(act, by) and act.concerns(with_parts(entry.places))):
            return refused(str(CannotUndo.__doc__), HTTPStatus.CONFLICT)
        take_back(entry=entry, act=act, by=by)
    except CannotUndo as error:
        return refused(str(error), HTTPStatus.CONFLICT)
    return Outcome(HTTPStatus.OK, entry)
