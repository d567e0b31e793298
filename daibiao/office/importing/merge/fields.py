"""Merge an imported row into the stored record that it matches, column by column."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Field, ForeignKey, Model, TextField

from daibiao.core.people.models import GroupRole, Person
from daibiao.core.people.models.groups import GroupPart
from daibiao.core.registers.registry import register_of
from daibiao.core.registers.standing import Row
from daibiao.lib.date_ranges import is_coarser, is_month_only, is_year_only
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.drafts.identity_keys import HIDDEN
from daibiao.office.importing.merge.agreement import day_field_of, value_as_known, wording_of
from daibiao.office.importing.merge.candidates import TITLE_FRAME
from daibiao.office.importing.merge.questions import (
    TAKE_FILE,
    conflict_question,
    describe_field,
    emptied_question,
    joined_wordings,
    kept_notice,
    later_round_notice,
)
from daibiao.office.importing.merge.remarks import append_remark, merge_remarks
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.merge.titles import NAMED_ONCE_A_YEAR, adds_nothing
from daibiao.office.importing.merge.totals import settle_total
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.lookups.units import is_short_unit_name
from daibiao.office.parsing.schemas import choice_words
from daibiao.office.parsing.time_slots import PARTS_OF_DAY, slots_overlap
from daibiao.office.parsing.words import plain_cell
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.records.matters.models.disputes import Outcome
from daibiao.records.matters.models.opinions import ROUND_FIELDS

ALWAYS_COMPARED = ("standing", "month_only")
NOT_COMPARED = ("township", "year_only", "known_by_month", "filled")  # they follow from the rest
NAMES = {"place", "unit", "organiser", "trainer"}
OWN_TOWN = re.compile(r"^本?[镇乡](?=..)")
TOWN_NAME = re.compile(r"^[^县市区]{1,4}?[镇乡](?=..)")
MIN_PLACE_LENGTH = 2
DIGITS = re.compile(r"\d+")
WORKPLACE_HEADING = re.compile(r"(?!.*职[务业]).*单位(?:名称)?")
WORKPLACE = re.compile(r"(?:社区|人大|党委|政府|公司|合作社|[村学校院所站厂])$")
BRANCH_SECRETARY = re.compile("(?:党?支部|党总支)书记")
MAX_STATE_WORD = 4
MAX_SUMMARY_SHARE = 0.5  # of the length of the reply
PROGRESS_LABEL = "办理情况"
STOPS = " 。；;，,、"


@dataclass
class FieldMerger:
    context: ImportContext
    merge: MergeState

    def overlay(self, draft: RowDraft, known: Model) -> None:
        """Apply the imported row's changes to the stored record `known`, unless a conflict is open.

        The old values go to `draft.before`, questions and notices to `draft.problems`.
        """
        edits = self.merge.baseline.edits(type(known)).get(known.pk, {}) if known.pk else {}
        kept = {*settle_total(draft, self.merge), *self._stated_more_exactly(draft, known)}
        kept |= {*self._fields_of_later_round(draft, known), *self._known_better(draft, known)}
        if isinstance(known, Opinion) and not vars(draft.row)["result"]:
            answer = vars(draft.row)["answer"]
            if _is_state_for_text(answer, known.answer):
                _add_progress_remark(draft.row, known.answer, answer)
        if isinstance(known, Opinion) and known.secret:
            self._correct_own_words(draft, known)
        self._keep_other_remarks(draft, known, edits.get("remark", vars(known).get("remark")))
        changed = [
            field
            for field in known._meta.concrete_fields
            if not (field.primary_key or field.name in NOT_COMPARED or _is_hidden(field, known))
            and field.name not in kept
            and self._should_update(draft, known, field, edits)
        ]
        if draft.is_disputed:
            draft.many, draft.parts, draft.stated, draft.dependents = {}, {}, [], ()
            return
        for field in changed:
            draft.before[field.attname] = field.value_from_object(known)
            setattr(known, field.name, getattr(draft.row, field.name))
        if changed and isinstance(known, Row):
            for name, mark in known.precision_marks().items():
                if getattr(known, name) != mark:
                    draft.before[name] = getattr(known, name)
                    setattr(known, name, mark)

    def _correct_own_words(self, draft: RowDraft, known: Opinion) -> None:
        """Take the row's text as a confidential opinion's original wording, or add a notice.

        A confidential row that names no speaker may be from an export, which has only the summary.
        Its text is not taken.
        """
        given = vars(draft.row)
        if given["content"] in (known.content, known.hidden_content):
            return
        if given["hidden_speaker"] or not given["secret"]:
            given["hidden_content"] = given["content"]
        else:
            message = "保密意见的原话和摘要没有改动；要改请在这一条的页面点“修改摘要”"
            draft.problems += (
                LineProblem(ProblemSeverity.REPAIRED, "edit_kept", message, "content"),
            )

    def _known_better(self, draft: RowDraft, known: Model) -> list[str]:
        """Return the columns to leave unchanged because the row is vaguer than the record."""
        names = [name for name in draft.implied if vars(known).get(name) not in (None, "")]
        if self.merge.may_withdraw(draft.source[:2], known):
            names = [name for name in names if isinstance(vars(known)[name], date)]
        day = day_field_of(type(known))
        new, old = value_as_known(draft.row, day), value_as_known(known, day)
        is_later_year = is_year_only(new) and old and old.year < new.year
        is_corrected = draft.source in self.context.paired_lines and is_year_only(old)
        is_vaguer = new is None or day in draft.implied or is_coarser(new, old)
        if old and (is_vaguer or (is_later_year and not is_corrected)):
            names += [day, "month_only", "ended_on"]
            names += _shortened_title(draft.row, known)
        if draft.source in self.context.paired_lines:
            names += joined_wordings(self.merge.ask, draft.source, known, draft.row)
        if (shorter := _shorter_wording(draft.row, known)) and not self._corrects_own(draft, known):
            names += shorter
        names += self._kept_from_other_table(
            draft, known, is_undated=is_vaguer or is_year_only(new)
        )
        if self._is_listed_without_role(draft, known):
            names.append("part")
        return names + self._post_beside_workplace(draft, known)

    def _corrects_own(self, draft: RowDraft, known: Model) -> bool:
        """Whether the row was paired with the record as its correction.

        False if an earlier version of the sheet only matched the record and did not add it.
        """
        if draft.source not in self.context.paired_lines:
            return False
        sheet = draft.source[:2]
        if self.merge.adding_version(sheet, known):
            return True
        return not self.merge.has_matched(sheet, known)

    def _stated_more_exactly(self, draft: RowDraft, known: Model) -> list[str]:
        """Return the columns to keep because another file gave a more exact value.

        The row has only a lower bound, or a general word (视察) that covers the stored choice.
        """
        old, new = vars(known), vars(draft.row)
        names = [name for name in draft.minimums if (new[name] or 0) < (old[name] or 0)]
        names += [name for name, covered in draft.general if old[name] in covered]
        is_agreed = isinstance(known, Dispute) and known.outcome in (Outcome.WRITTEN, Outcome.ORAL)
        if is_agreed and new["outcome"] == Outcome.SETTLED:
            names.append("outcome")
        version = self.merge.adding_version(draft.source[:2], known) if names else None
        is_own = version is not None and version.file == draft.source.file
        return [] if is_own else names

    def _is_listed_without_role(self, draft: RowDraft, known: Model) -> bool:
        """Whether a vice leader is listed as a member by a table that has no column of roles."""
        if not isinstance(known, GroupRole) or known.part != GroupPart.VICE:
            return False
        has_roles = "vice" in self.context.headings or "part" in self.context.headings
        return vars(draft.row)["part"] == GroupPart.MEMBER and not has_roles

    def _kept_from_other_table(
        self, draft: RowDraft, known: Model, *, is_undated: bool
    ) -> list[str]:
        """Return the columns to keep because another table gave their stored values.

        They are the categories that this row only implies, and the title if the row is undated.
        """
        names, register = [*draft.inferred], register_of(type(known))
        if is_undated and register and register.slug in NAMED_ONCE_A_YEAR:
            names.append(register.title)
        old, new = vars(known), vars(draft.row)
        names = [name for name in names if old.get(name) and old[name] != new[name]]
        version = self.merge.adding_version(draft.source[:2], known) if names else None
        if version is None:
            return names
        # A corrected copy may reword a title, but a similar file may have stated the category.
        return [n for n in names if n in draft.inferred and version.file != draft.source.file]

    def _post_beside_workplace(self, draft: RowDraft, known: Model) -> list[str]:
        """Return ["post"], to keep a stored 工作单位及职务, if the column has only workplaces."""
        heading = self.context.headings.get("person__post", "")
        if not (
            isinstance(known, Person) and known.post and WORKPLACE_HEADING.fullmatch(plain(heading))
        ):
            return []
        if vars(draft.row)["post"] not in known.post:
            message = f"表里只有单位，保留已登记的“{known.post}”；要改请到代表名册"
            draft.problems += (LineProblem(ProblemSeverity.REPAIRED, "edit_kept", message, "post"),)
        return ["post"]

    def _keep_other_remarks(self, draft: RowDraft, known: Model, stored: str | None) -> None:
        """Add to the imported row's remark what other tables wrote in the stored remark."""
        row = draft.row
        if not (stored and isinstance(row, Row) and row.remark):
            return
        if self.merge.may_withdraw(draft.source[:2], known, "remark"):
            return
        is_part = row.remark != stored == append_remark(stored, row.remark)
        # Only the one table that gave the whole remark can shorten it.
        if draft.fills or (is_part and known.pk and not self.merge.owns(draft.source[:2], known)):
            row.remark = append_remark(stored, row.remark)
        else:
            is_own = not known.pk or self.merge.adding_version(draft.source[:2], known) is not None
            row.remark = merge_remarks(
                stored, row.remark, type(row), self.context.headings, replaces_plain=is_own
            )

    def _fields_of_later_round(self, draft: RowDraft, known: Model) -> tuple[str, ...]:
        """Return the columns in which the file gives a later round of a reopened opinion.

        The record's own columns hold the first round, which such a row must not overwrite.
        """
        reworks = self.merge.baseline.reworks.get(known.pk) if isinstance(known, Opinion) else None
        if not reworks:
            return ()
        given = vars(draft.row)

        def differing(stored: Mapping[str, Any]) -> list[Field[Any, Any]]:
            fields = (field for field in known._meta.concrete_fields if field.name in ROUND_FIELDS)
            return [
                field
                for field in fields
                if given[field.name] != stored[field.name]
                and _prevails(field, given[field.name], stored[field.name], fills=False)
            ]

        nearest = min(map(differing, reworks), key=len)
        ended_later = given["resulted_on"] and given["resulted_on"] > reworks[0]["asked_on"]
        if not ended_later and len(differing(vars(known))) < len(nearest):
            return ()
        draft.problems += tuple(later_round_notice(field.name, _label(field)) for field in nearest)
        return ROUND_FIELDS

    def _should_update(
        self, draft: RowDraft, known: Model, field: Field[Any, Any], edits: dict[str, Any]
    ) -> bool:
        new, old = self._value(draft.row, field), self._value(known, field)
        differs = new != old and _prevails(field, new, old, fills=draft.fills)
        if field.attname not in edits:
            emptied = new != old and field.name in draft.clears and is_blank_or_default(field, new)
            if (
                emptied
                and not is_blank_or_default(field, old)
                and (field.blank or field.has_default())
            ):
                return self._may_clear(draft, field, describe_field(known, field))
            return differs
        base, label = edits[field.attname], str(field.verbose_name)
        if new == base or not _prevails(field, new, base, fills=False):
            if differs:
                draft.problems += (kept_notice(field.name, label, describe_field(known, field)),)
            return False
        if differs or not draft.fills:
            draft.stated = [*draft.stated, field.name]
        values = (describe_field(row, field) for row in (known, draft.row))
        return differs and self._file_wins(
            draft, conflict_question(known, field.name, label, *values)
        )

    def _may_clear(self, draft: RowDraft, field: Any, stored: str) -> bool:
        """Return whether a stored value may be emptied because the row no longer has it.

        A file read again by a changed plan takes back what it wrote. About an emptied cell the
        clerk is asked.
        """
        sheet, record = draft.source[:2], draft.target
        if draft.fills or record.pk is None:
            return False
        if sheet in self.merge.revised:
            return self.merge.may_withdraw(sheet, record, getattr(field, "attname", ""))
        question = emptied_question(record, field.name, _label(field), stored)
        return self.merge.owns(sheet, record) and self._file_wins(draft, question)

    def _file_wins(self, draft: RowDraft, question: LineProblem) -> bool:
        answer = self.merge.ask(draft.source, question)
        if not answer:
            draft.problems += (question,)
        return answer == TAKE_FILE

    def _value(self, row: Model, field: Field[Any, Any]) -> Any:
        if isinstance(field, ForeignKey) and field.is_cached(row):
            return self.context.uid(getattr(row, field.name))
        return getattr(row, field.attname)

    def merge_list(self, draft: RowDraft, name: str) -> None:
        """Drop a list (signers, topics) from the draft unless the file's version is to be written.

        Call it for a list that differs from the stored one.
        """
        known, lists = draft.target, draft.many if name in draft.many else draft.parts
        stored = list(getattr(known, name).all())
        base, present, wanted = self._list_versions(known, name, stored, lists[name])
        relation = known._meta.get_field(name)
        values = ["、".join(map(_describe_item, rows)) or "空" for rows in (stored, lists[name])]
        # A line's reply stands for the latest letter alone.
        latest = _describe_item(stored[-1]) if stored else ""
        if not wanted:
            takes = present == base and self._may_clear(draft, relation, values[0])
        elif stored and self._says_less(draft, name, latest, values[1]):
            takes = False
            if name == "letters":
                _add_progress_remark(draft.row, *values)
        elif (
            present in (base, wanted)
            or not self.merge.baseline.notes(type(known)).filter(row=known.pk).exists()
        ):
            takes = True
        elif wanted == base or (draft.fills and wanted <= base):
            takes = False
        else:
            takes = draft.fills or self._file_wins(
                draft, conflict_question(known, name, _label(relation), *values)
            )
        if not takes:
            del lists[name]
        else:
            if draft.fills:
                values[1] = "、".join(dict.fromkeys(map(str, (*stored, *lists[name]))))
            draft.other_changes += ((_label(relation), values[0] if stored else "", values[1]),)

    def _says_less(self, draft: RowDraft, name: str, stored: str, new: str) -> bool:
        """Whether the row's list says less than the stored one, which is then kept.

        It does if it is a status word or a summary in place of a reply letter, or is only inferred.
        """
        if name == "letters" and _is_state_for_text(new, stored):
            return True
        is_summary = name == "letters" and len(new) <= len(stored) * MAX_SUMMARY_SHARE
        if not (is_summary or name in draft.inferred):
            return False
        version = self.merge.adding_version(draft.source[:2], draft.target)
        return version is None or version.file != draft.source.file

    def _list_versions(
        self, known: Model, name: str, *lists: Iterable[Model]
    ) -> list[Counter[Any]]:
        """Return the list as last imported and then the given ones, in comparable form."""
        relation: Any = known._meta.get_field(name)
        children = self.merge.baseline.children
        if relation.many_to_many:
            links = children(relation.remote_field.through, f"{relation.m2m_field_name()}_id")
            base = {link[f"{relation.m2m_reverse_field_name()}_id"] for link in links[known.pk]}
            return [Counter(base), *(Counter({*map(self.context.uid, rows)}) for rows in lists)]
        table = relation.related_model
        texts = [f.attname for f in table._meta.concrete_fields if f.get_default() == ""]
        items = children(table, relation.field.attname)[known.pk]
        versions = (items, *([*map(vars, rows)] for rows in lists))
        return [
            Counter(tuple(row.get(n) or "" for n in texts) for row in rows) for rows in versions
        ]


def _shortened_title(row: Model, known: Model) -> list[str]:
    """Return the title's column if the row only refers to the record in fewer words."""
    register = register_of(type(known))
    if register is None or register.slug not in NAMED_ONCE_A_YEAR:
        return []
    name = register.title
    return [name] if adds_nothing(vars(row)[name], vars(known)[name]) else []


def _shorter_wording(row: Model, known: Model) -> list[str]:
    """Return the identifying text's column if the row has it in fewer words than the record."""
    name = wording_of(type(known))
    if name and len(plain(vars(row)[name])) < len(plain(vars(known)[name])):
        return [name]
    return []


def _add_progress_remark(row: Any, stored: str, new: str) -> None:
    """Add the row's short progress note to its remark, unless the stored reply contains it."""
    if plain(new) not in plain(stored):
        row.remark = append_remark(row.remark, f"{PROGRESS_LABEL}：{new}")


def _describe_item(row: Model) -> str:
    return str(getattr(row, "words", row))  # a reply is known by its words


def _label(field: Any) -> str:
    return str(getattr(field, "verbose_name", "") or field.related_model._meta.verbose_name)


def _is_only_year_of(new: date, old: object) -> bool:
    return old != new and str(old).startswith(str(new.year))  # the history holds days as text


def _is_hidden(field: Field[Any, Any], known: Model) -> bool:
    """Whether the row keeps this field confidential; no import may expose it again."""
    return field.name in HIDDEN.get(type(known), ()) and getattr(known, "secret", False)


def _prevails(field: Field[Any, Any], new: Any, old: Any, *, fills: bool) -> bool:
    """Whether the file's value replaces the stored one."""
    if is_blank_or_default(field, new) or is_less_exact(field, new, old):
        return False
    if field.name == "remark" and new.startswith(old or ""):
        return True  # a line that only fills may still add to it
    return not fills or (field.name not in ALWAYS_COMPARED and is_blank_or_default(field, old))


def is_less_exact(field: Field[Any, Any], new: Any, old: Any) -> bool:
    """Whether `new` is only a vaguer form of `old`.

    Examples: 1996-03 for 1996-03-10, 0007099 for 000-7099, 5 for 2025-05, a masked text, or a text
    without the final stop, which a list cell loses.
    """
    if isinstance(old, str) and new != old and new == mask_id_numbers(old):
        return True
    if is_year_only(new):
        return _is_only_year_of(new, old)
    if is_month_only(new):
        return bool(new != old) and str(old).startswith(f"{new:%Y-%m}")
    return _is_vaguer_text(field, new, old)


def _is_vaguer_text(field: Field[Any, Any], new: Any, old: Any) -> bool:
    if field.name == "birth":
        return str(old).startswith(str(new))
    if field.name == "number" and field.model is Suggestion:
        return [str(int(part)) for part in DIGITS.findall(str(old))][-1:] == [str(new)]
    if field.name == "title" and field.model is Suggestion:
        return new != old and TITLE_FRAME.sub("", str(old)) in str(new) in str(old)
    if field.name == "post":
        return new != old and _is_part_of_post(new, str(old))
    if field.name in NAMES and isinstance(new, str) and isinstance(old, str):
        return new != old and _is_same_name(field.name, new, old)
    if field.name == "hours":
        return new != old and new in PARTS_OF_DAY and slots_overlap(new, str(old))
    if field.name == "answer" and _is_state_for_text(new, str(old)):
        return True
    if field.name == "ethnicity":
        return bool(new != old) and str(new).removesuffix("族") == str(old).removesuffix("族")
    if isinstance(field, TextField):
        return bool(new != old and str(old).rstrip(STOPS) == new)
    return "phone" in field.name and bool(old) and plain(str(old)) == plain(str(new))


def _is_same_name(field: str, new: str, old: str) -> bool:
    """Whether `new` names the stored unit or place less exactly: 镇政府 for 镇政府会议室."""
    short, whole = (OWN_TOWN.sub("", text) for text in (new.removesuffix("等"), old))
    if short == whole or (OWN_TOWN.match(new) and TOWN_NAME.sub("", old) == short):
        return True
    if field == "unit":
        return is_short_unit_name(new, old)
    return field == "place" and len(short) >= MIN_PLACE_LENGTH and whole.startswith(short)


def _is_part_of_post(new: str, old: str) -> bool:
    """Whether `new` is only the workplace or the job title in `old`; 镇长 is not in 副镇长."""
    if OWN_TOWN.sub("", old) == new or (old.startswith(new) and WORKPLACE.search(new)):
        return True
    office, whole = (BRANCH_SECRETARY.sub("支书", text) for text in (new.removeprefix("村"), old))
    return whole.endswith(office) and bool(WORKPLACE.search(whole.removesuffix(office)))


def _is_state_for_text(new: str, old: str) -> bool:
    """Whether `new` is a bare status word, such as 已解决, and `old` a longer reply text."""
    word = plain_cell(new)
    is_state = any(word in choice_words(choices) for choices in ("Result", "ResultClass"))
    is_sentence = new.endswith("。")
    return is_state and not is_sentence and len(word) <= MAX_STATE_WORD < len(plain_cell(old))


def is_blank_or_default(field: Field[Any, Any], value: Any) -> bool:
    """Whether a value is empty or the field's default, and so overrides nothing."""
    if field.name in ALWAYS_COMPARED or (field.model is Event and field.name == "ended_on"):
        return False
    return value in (None, "") or (field.has_default() and value == field.get_default())
