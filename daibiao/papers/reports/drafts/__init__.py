"""A paper's text, and what is stored with it.

`draft.py` has the text: words and chips, the values linked to records. A `Document` adds its
`fields.py`, its `margin_notes.py` and its paragraphs' scopes. `tree.py` stores a document as the
editor's JSON (`schema.py`), and `typed_text.py` parses what a page sends. `signed_text.py` is the
form of a signed text.

`parsing.py` reads a file into a document, `tidying.py` makes a paper of that, and `origins.py`
keeps each paragraph's place in the file. `edits.py` replaces spans. `compose.py` fills and renews
by such edits, with the figures that `from_earlier.py` and `cell_links.py` carry over; `blanks.py`
recovers the template.

`chip_values.py` recounts chips, also those of `charts.py`, and `rounding.py` gives them their
spoken form. `open_places.py` finds the blanks, `findings.py` locates a finding,
`fixes.py` applies one-click fixes and `language_model.py` adds the model's findings. `diff.py`
compares two drafts. `sentence_notes.py` follows who wrote a sentence and on which facts, and
`note_findings.py` shows that and Word comments.
"""
