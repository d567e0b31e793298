"""Interpret each quantity as a claim (`claim.py`): what is counted, whose, when and on what basis.

`reader.py` is the entry point. It reads line by line (`line_reader.py`), carrying the context so
far (`scope.py`). Words with no recognised role are left over, and the caller must ask the user
about them.

Context above a line comes from headings (`outline.py`, `heading_subjects.py`), opening paragraphs
(`introductions.py`) and subjects that may restrict a number (`subjects.py`, `lead_ins.py`).

Within a line: `clauses.py` splits it, `actors.py` finds who acts, `trackers.py` and `occasions.py`
end temporary scopes, `labels.py` reads list labels, `references.py` resolves 该村,
`distribution.py` handles 两村分别, and `ellipsis.py` restores omitted words.

At a number: `content.py` collects what is counted, without `asides.py` and `origins.py`; `basis.py`
separates totals from rates and limits.
"""
