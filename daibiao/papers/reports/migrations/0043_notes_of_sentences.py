"""Bring the notes beside a paper's text into one shape.

- A sentence's note without facts takes those of the sentences that it replaced.
- A note on a reworded clause becomes the note of its sentence.
- A second reader's remark that was stored under its sentence's facts becomes a comment.

A sentence is known by the fingerprint that the running program gives it, so its functions are used.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from django.db import migrations

from daibiao.papers.reports.migrations._tokens import read_sentence

if TYPE_CHECKING:
    from daibiao.papers.reports.drafts.margin_notes import MarginNote
    from daibiao.papers.reports.drafts.sentences import DraftSentence

Paragraphs = list[dict[str, Any]]
KEY_WITH_FACTS = re.compile(r"([0-9a-f]{10}(?:-\d+)?)(?: .*)?")


def converted(paragraphs: Paragraphs, remarks: Mapping[str, str]) -> Paragraphs:
    """Return stored paragraphs with today's notes. `remarks` are by their sentence's identity."""
    if not (remarks or any(paragraph.get("margin") for paragraph in paragraphs)):
        return paragraphs
    from daibiao.papers.reports.drafts import margin_notes, sentences, signed_text  # noqa: PLC0415 - every start loads the migrations

    bare = [{key: one[key] for key in one if key != "margin"} for one in paragraphs]
    notes = [
        margin_notes.read_note({key: note[key] for key in note if key != "origin"}, index)
        for index, one in enumerate(paragraphs)
        for note in one.get("margin", ())
    ]
    present = sentences.sentences_of(signed_text.from_stored(bare))
    comments = []
    for sentence in present:
        if remark := remarks.get(sentence.identity):
            number = [one for one in present if one.paragraph == sentence.paragraph].index(
                sentence
            ) + 1
            text = f"第{number}句的复核意见：{remark}"
            identity = margin_notes.identity_of(text, sentence.identity)
            comments.append(margin_notes.MarginNote("comment", identity, sentence.paragraph, text))
    for note in [*_with_facts(notes, present), *comments]:
        bare[note.paragraph].setdefault("margin", []).append(note.as_json())
    return bare


def _with_facts(
    notes: Sequence[MarginNote], present: Sequence[DraftSentence]
) -> Iterator[MarginNote]:
    from rapidfuzz import fuzz  # noqa: PLC0415 - as above

    from daibiao.papers.reports.drafts import sentence_notes  # noqa: PLC0415 - as above

    by_identity = {sentence.identity: sentence for sentence in present}
    parsed = [replace(note, pieces=read_sentence(note.text)) for note in notes]
    gone = [
        old for old in sentence_notes.originals_in(parsed) if old.note.identity not in by_identity
    ]
    noted = {note.identity for note in notes if note.kind == "own"}
    for note in notes:
        if note.kind == "reworded":
            linked = [
                s for s in present if s.paragraph == note.paragraph and s.chips and not s.is_written
            ]
            if linked and not any(note.text in sentence.text for sentence in linked):
                sentence = max(linked, key=lambda one: fuzz.partial_ratio(note.text, one.text))
                if sentence.identity not in noted:
                    noted.add(sentence.identity)
                    yield sentence_notes.inherited_note(sentence, [])
        elif note.kind != "own" or note.facts is not None:
            yield note
        elif note.identity in by_identity:
            sentence = by_identity[note.identity]
            yield sentence_notes.inherited_note(
                sentence, sentence_notes.replaced_by(sentence.text, gone)
            )


def _take_remarks(report: Any) -> dict[str, str]:
    """Remove the old keys from a report's second readings; return their latest remarks."""
    remarks: dict[str, str] = {}
    for reading in report.second_readings.order_by("pk"):
        old = {
            key: match[1] for key in reading.sentences if (match := KEY_WITH_FACTS.fullmatch(key))
        }
        if old:
            remarks |= {old[key]: remark for key, remark in reading.remarks.items() if key in old}
            reading.sentences = [key for key in reading.sentences if key not in old]
            reading.remarks = {key: text for key, text in reading.remarks.items() if key not in old}
            reading.save(update_fields=["sentences", "remarks"])
    return remarks


def convert_notes(apps: Any, _: Any) -> None:
    reports = apps.get_model("reports", "Report").with_deleted
    for pk in [*reports.values_list("pk", flat=True)]:
        report = reports.only("paragraphs", "pressed").get(pk=pk)
        paragraphs, pressed = converted(report.paragraphs, _take_remarks(report)), report.pressed
        if pressed.get("before"):
            pressed = pressed | {"before": converted(pressed["before"], {})}
        if (paragraphs, pressed) != (report.paragraphs, report.pressed):
            reports.filter(pk=pk).update(paragraphs=paragraphs, pressed=pressed)


class Migration(migrations.Migration):
    dependencies = [("reports", "0042_second_readings_are_finished")]

    operations = [migrations.RunPython(convert_notes, migrations.RunPython.noop)]
