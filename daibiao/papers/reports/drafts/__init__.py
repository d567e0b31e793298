"""The data model of a paper's text, and the operations that parse, edit and store it.

`draft.py` has the text: words and chips, the live values linked to records. A `Document` adds
annotated spans (`fields.py`), `margin_notes.py`, and whom and which months each paragraph is about.
`tree.py` stores a document as the editor's JSON (`schema.py`), and `typed_text.py` parses what a
page sends. `signed_text.py` is the stored format of a signed text.

`parsing.py` reads a file into a document, `tidying.py` makes a paper of that, and `origins.py`
keeps each paragraph's position in the file. `edits.py` replaces spans. `compose.py` fills a
template or updates last year's text by such edits, with the statistics that `from_earlier.py` and
`cell_links.py` carry over; `blanks.py` recovers the template.

`chip_values.py` recounts chips, also those of `charts.py`, and `rounding.py` rounds them for a
speech. `open_places.py` finds the blanks, `findings.py` locates a proofreading finding, `fixes.py`
applies one-click fixes and `language_model.py` adds the model's findings. `diff.py` compares two
drafts. `sentence_notes.py` tracks who wrote a sentence and from which records, and
`note_findings.py` shows such sentences and Word comments as findings.
"""
