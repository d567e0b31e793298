"""Fill blanks with details (name, village…) from the record of a deputy, group or home."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.own_columns import (
    OwnColumn,
    only_offered_columns,
    own_columns,
    record_kind_of,
    rows_of,
)
from daibiao.papers.reports.facts.owner_codes import Owner
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.reader.tables.form_cells import (
    FormSlot,
    bare_label,
    form_cells,
    names_town,
    unfilled_offices,
)
from daibiao.papers.reports.scopes.row_owners import first_owner, owners_by_label
from daibiao.papers.reports.scopes.title_quarter import quarter_edits
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.papers.reports.uploads.renewing.subject_names import find_subject_blanks
from daibiao.text.prose.quantities.blanks import find_name_blanks

_LABEL_BEFORE = lazy_re(r"([\u4e00-\u9fff]{2,8})(?:[（(]盖?章[）)])?[：:]\s*$")
_LABEL_WITHOUT_COLON = lazy_re(r"(?:姓名|性别|学历|文化程度|政治面貌)\Z")
_BORN = lazy_re(r"年(?P<month>[^\d\s，。年月]{1,4})月(?:出生|生)")
# Only the speaker's own clause: 张三所在的第X代表小组 is about somebody else.
_BEFORE_OWN_GROUP = lazy_re(
    r"(?:^|[，。；\n])(?:(?:我|本人)?现?被?[编分][在入到]|(?:我|本人)所在的)\Z"
)
_MAX_LOOKBACK = 20  # characters
_HOME = "代表之家"


class SubjectColumns:
    """Fills blanks from the record of a deputy, group or home.

    Restricted columns such as telephones are available only if `by` may see them.
    """

    def __init__(self, facts: ReportFacts, by: Author | None = None) -> None:
        self.facts, self.scope = facts, facts.scope
        town = self.scope.town
        self._sees_contacts = bool(by and town and may_see(by, PersonalData.CONTACT, town.pk))

    def columns(self, kind: SubjectKind) -> Mapping[str, OwnColumn]:
        columns = own_columns(kind).items()
        return {name: one for name, one in columns if self._sees_contacts or not one.is_restricted}

    def chip(self, subject: Subject, column: str) -> Chip | None:
        """Return a deputy's, group's or home's `column` as a live value; None if empty or hidden.

        A restricted column's chip has no code, and goes into the paper as plain words.
        """
        if column not in self.columns(subject.kind):
            return None
        code = Citation(record_kind_of(subject.kind), column, subject.offset).code
        if own_columns(subject.kind)[column].is_restricted:
            rows = rows_of(subject.kind, self.scope).filter(
                pk=subject.offset + self.scope.key_origin
            )
            write = own_columns(subject.kind)[column].write
            code, words = "", "".join(write(row, self.scope) for row in rows)
        else:
            words = self.facts.current_words([code]).get(code, "")
        return Chip(code, words) if words else None

    def named_in_row(self, cell: FormSlot) -> Subject | None:
        """Return the deputy, group or home that the cell's row names."""
        suffix = _HOME if "之家" in cell.named_by else ""
        names = (name for label in cell.beside for name in (label, label + suffix))
        return self._subject_among([*names]) if cell.above else None

    def named_at(self, cell: FormSlot) -> Owner | None:
        """Return the deputy, group, home or village that a cell's row, column or form names."""
        named = self.named_in_row(cell) or self._subject_among(cell.above)
        in_list = (*cell.beside, *cell.above) if cell.above else ()
        return named or first_owner(self._owners, (*in_list, cell.card_name or ""))

    def _subject_among(self, labels: Sequence[str]) -> Subject | None:
        owners = map(self._owners.get, labels)
        return next((one for one in owners if isinstance(one, Subject)), None)

    @cached_property
    def _owners(self) -> dict[str, Owner]:
        return owners_by_label(self.scope.town) if self.scope.town else {}

    def owner_of(self, cell: FormSlot) -> Subject | None:
        """Return the deputy, group or home whose details a form's cell asks for, or None.

        That is the one that its row names. For a one-person form or a list's only row, it is the
        name above the form, or else the one that the paper is about.
        """
        is_own = not cell.above or cell.label not in cell.above
        is_own = is_own or (cell.is_alone and not cell.beside)
        is_nobodys = cell.above and cell.is_nameless and not self._is_label(cell.named_by)
        if is_nobodys or cell.is_of_relative:
            return None
        whose = self._subject_among([cell.card_name]) if cell.card_name else self.scope.subject
        return self.named_in_row(cell) or (whose if is_own else None)

    def _is_label(self, words: str) -> bool:
        subject = self.scope.subject
        return bool(subject) and _column_named(words, subject) == "name"

    def labelled_blanks(self, text: str) -> Iterator[tuple[int, int, Subject, str]]:
        """Yield (start, end, whose record, column) for each blank whose label names a column."""
        found = [*self._labelled_blanks(text)]
        unsure = only_offered_columns(self.scope) if found else ()
        return (one for one in found if one[3] not in unsure)

    def _labelled_blanks(self, text: str) -> Iterator[tuple[int, int, Subject, str]]:
        for cell in (slot for cells in form_cells(text) for slot in cells if slot.is_blank):
            owner = self.owner_of(cell)
            if owner and (column := _column_named(cell.label, owner)):
                yield cell.start, cell.end, owner, column
        if (subject := self.scope.subject) is None:
            return
        if subject.kind is SubjectKind.DEPUTY:
            yield from ((*span, subject, "group") for span in _own_group_blanks(text))
        for blank in find_name_blanks(text):
            bare = _LABEL_WITHOUT_COLON.search(text, max(0, blank.start - 4), blank.start)
            label = bare[0] if bare else _label_before(text, blank.start)
            born = _BORN.match(text, blank.end) if subject.kind is SubjectKind.DEPUTY else None
            # 联系电话 below a form is that of whoever sent or fills it.
            is_own = blank.kind == "name" and "联系" not in label
            if born and blank.kind == "year" and not any(map(str.isdecimal, blank.text)):
                yield blank.start, blank.end, subject, "birth_year"
                yield *born.span("month"), subject, "birth_month"
            elif column := _column_named(label if is_own else "", subject):
                yield blank.start, blank.end, subject, column

    def edits(self, text: str) -> Iterator[TextEdit]:
        """Yield the edits that fill in a deputy's, group's or home's details, town and quarter."""
        for start, end, subject, column in self.labelled_blanks(text):
            if value := self.chip(subject, column):
                yield TextEdit(start=start, end=end, text=value.text, figure=value.code or None)
            else:
                why = f"没有登记{own_columns(subject.kind)[column].labels[0]}，或者不能取用"
                yield TextEdit(start=start, end=end, text=text[start:end], is_open=True, why=why)
        yield from quarter_edits(text, self.scope.period)
        town = self.scope.town
        for cell in (slot for cells in form_cells(text) for slot in cells if slot.is_blank):
            # On a deputy's card, 单位 is an employer.
            is_employer = cell.label == "单位" and (self.scope.subject or cell.card_name)
            if town and cell.asks_for_town and not is_employer:
                yield TextEdit(start=cell.start, end=cell.end, text=town.name, figure=TOWN_FIGURE)
        for start, end in unfilled_offices(text):
            if town:
                yield TextEdit(start=start, end=end, text=town.name, figure=TOWN_FIGURE)
        for blank in find_name_blanks(text) if town else ():
            label = _label_before(text, blank.start)
            if town and blank.kind == "name" and label != "单位" and names_town(label):
                yield TextEdit(start=blank.start, end=blank.end, text=town.name, figure=TOWN_FIGURE)


def cited_column(code: str) -> tuple[Subject, str] | None:
    """Return (whose record, column) if `code` cites a deputy's, group's or home's; else None."""
    citation = Citation.parse(code)
    for kind in SubjectKind:
        if citation and citation.key is not None and citation.kind == record_kind_of(kind):
            return Subject(kind, citation.key), citation.detail
    return None


def _own_group_blanks(text: str) -> Iterator[tuple[int, int]]:
    """Yield the spans of blanks for the speaker's deputy group; a bare 小组 may be a village's."""
    for start, end in find_subject_blanks(text, SubjectKind.GROUP):
        is_own = _BEFORE_OWN_GROUP.search(text, max(0, start - _MAX_LOOKBACK), start)
        if is_own and text.endswith("代表小组", start, end):
            yield start, end


def _label_before(text: str, at: int) -> str:
    return "".join(_LABEL_BEFORE.findall(text[max(0, at - _MAX_LOOKBACK) : at]))


def _column_named(label: str, subject: Subject | None) -> str:
    """Return the column of a deputy's, group's or home's record that a label asks for, or "".

    A label with a counting unit asks for none: 代表小组（个） is a count, although a deputy has a
    代表小组.
    """
    words = bare_label(label)
    if subject is None or label.endswith(("（个）", "(个)")):
        return ""
    columns = own_columns(subject.kind).items()
    return next((name for name, column in columns if words in column.labels), "")
