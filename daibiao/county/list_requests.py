"""A notice whose form is a list: the townships' rows so far, and files that came by other ways."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.core.registers.author import Author
from daibiao.county.lists.answers import ListAnswer, read_answer
from daibiao.county.lists.form import ListForm, TownRows
from daibiao.county.lists.senders import find_sender
from daibiao.county.models import Circular, Receipt, Returned
from daibiao.county.queries import receipts_of
from daibiao.county.table_requests import UploadedTable, list_form_of, store_dropped
from daibiao.lib.cache import LruCache
from daibiao.lib.refusal import Refused

MAX_DROPPED_FILES = 100
_ANSWERS_KEPT = 500
_answers: LruCache[ListAnswer] = LruCache(_ANSWERS_KEPT)


@dataclass(frozen=True)
class CollectedList:
    """The `answers` that count, in the county's order of townships, and who is `missing`."""

    form: ListForm
    answers: Sequence[tuple[Receipt, ListAnswer]]
    missing: Sequence[str]

    @property
    def row_count(self) -> int:
        return sum(len(answer.rows) for _, answer in self.answers)

    def file(self) -> bytes:
        """Return the county's own file with all rows. Raises Refused."""
        rows = [TownRows(receipt.township.name, answer.rows) for receipt, answer in self.answers]
        return self.form.joined(rows, self.missing)


def collected_list(circular: Circular) -> CollectedList | None:
    """Return what has come for a notice; None unless its form is a list."""
    form = list_form_of(circular)
    if form is None:
        return None
    answers, missing = [], []
    for receipt in receipts_of(circular):
        if hasattr(receipt, "returned") and not receipt.returned.rejection:
            answers.append((receipt, answer_in(form, receipt.returned)))
        else:
            missing.append(receipt.township.name)
    return CollectedList(form, answers, missing)


def answer_in(form: ListForm, returned: Returned) -> ListAnswer:
    """Return the rows of a stored file; for one that has none to read, a note that says why."""

    def read() -> ListAnswer:
        try:
            return read_answer(form, returned.name, bytes(returned.content))
        except Refused as error:
            return ListAnswer(notes=[str(error)])

    return _answers.get((returned.pk, returned.returned_at), read)


@dataclass(frozen=True)
class DroppedFile:
    """What became of a file: it is stored for a `town`, or else the `problem` says why not."""

    name: str
    town: str = ""
    problem: str = ""
    differs: bool = False


def drop_files(
    *, circular: Circular, files: Sequence[UploadedTable], replaces: bool, by: Author
) -> list[DroppedFile]:
    """Store each file as its township's answer. One that is refused does not hold up the others.

    A township's earlier answer stays unless the caller `replaces` it. Raises NotAllowed, Refused.
    """
    by.must_write_county(circular.county_id)
    form = list_form_of(circular)
    if form is None or len(files) > MAX_DROPPED_FILES:
        raise Refused(
            f"一次最多上传{MAX_DROPPED_FILES}个文件。" if form else "这份通知的表不是名单。"
        )
    return [*_drop_each(circular, form, files, by, replaces=replaces)]


def _drop_each(
    circular: Circular,
    form: ListForm,
    files: Sequence[UploadedTable],
    by: Author,
    *,
    replaces: bool,
) -> Iterator[DroppedFile]:
    receipts, seen = {one.township.name: one for one in receipts_of(circular)}, dict[str, str]()
    for file in files:
        try:
            answer = read_answer(form, file.name, file.content)
            town = find_sender(answer, [*receipts])
            if town in seen:
                raise Refused(f"和“{seen[town]}”都是{town}的，请只留一份。")
            seen[town], receipt = file.name, receipts[town]
            counted = hasattr(receipt, "returned") and not receipt.returned.rejection
            change = _describe_change(answer_in(form, receipt.returned), answer) if counted else ""
            if change and not replaces:
                yield DroppedFile(
                    file.name, problem=f"{town}已经报过，这一份{change}。", differs=True
                )
                continue
            if change or not counted:
                store_dropped(receipt=receipt, file=file, by=by)
            yield DroppedFile(file.name, town)
        except Refused as error:
            yield DroppedFile(file.name, problem=str(error))


def _describe_change(earlier: ListAnswer, later: ListAnswer) -> str:
    """Return how many rows only one of the two has; "" if they have the same."""
    old, new = (Counter(map(tuple, answer.rows)) for answer in (earlier, later))
    if old == new:
        return ""
    return f"有{new.total()}行（原来{old.total()}行），其中{(new - old).total()}行是新的或改过的"
