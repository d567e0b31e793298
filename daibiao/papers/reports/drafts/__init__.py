"""The editable text of a report (`draft.py`): text and chips, the values linked to records.

`conversion.py` builds a draft from a renewed text, and `from_earlier.py` reuses an earlier draft.
`serialization.py` stores it and parses the editor's untrusted input. `chip_values.py` recounts
chips, also those of `charts.py`. `review.py` checks the draft against the registers, `findings.py`
locates each finding, `fixes.py` applies one-click fixes and `language_model.py` adds the model's
findings. `diff.py` compares two drafts. `rounding.py` gives chips their spoken form.
`sentence_notes.py` follows who wrote a sentence and on which facts, `margin_notes.py` stores that
and Word comments, and `note_findings.py` shows them.
"""
