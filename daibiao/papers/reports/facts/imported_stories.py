"""Store an imported inspection's problems and proposals in its note, as unconfirmed text."""

from collections.abc import Callable, Mapping

from daibiao.core.places.models import Township
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import RecordNote, towns_of
from daibiao.papers.reports.stories.story import UNSEEN

NOTE_FIELDS = {"problem": "problems", "action": "proposals"}


def note_story(
    *,
    register: str,
    row: int,
    township: Township,
    year: int,
    texts: Mapping[str, str],
    is_replaceable: Callable[[RecordNote], bool],
) -> tuple[RecordNote, dict[str, object]] | None:
    """Return a record's unsaved note with imported `texts`, and the field values they replace.

    `texts` is keyed by "problem" or "action". Returns None if nothing changes. `is_replaceable`
    says whether only imports wrote a note; text that somebody typed is never replaced. A text that
    is too long for the note, or names a resident, stays only in the record's remark.
    """
    note = RecordNote.objects.filter(township=township, book=register, row=row).first()
    may_replace = note is None or is_replaceable(note)
    if note is None:
        note = RecordNote(township=township, book=register, row=row, year=year, is_starred=False)
    residents = ResidentNames(towns_of(township))
    before: dict[str, object] = {}
    for part, text in texts.items():
        name = NOTE_FIELDS[part]
        stored = getattr(note, name)
        longest = getattr(RecordNote._meta.get_field(name), "max_length", 0)
        if text == stored or len(text) > longest or residents.find(text):
            continue
        if may_replace or not (stored or part in note.verdicts):
            before[name] = stored
            before.setdefault("verdicts", note.verdicts)
            setattr(note, name, text)
            note.verdicts = note.verdicts | {part: UNSEEN}
    return (note, before) if before else None
