"""Interpret each quantity as a claim (`claim.py`): what is counted, whose, when and on what basis.

`reader.py` is the entry point. It reads line by line (`line_reader.py`), carrying the context so
far (`scope.py`). Words with no recognised role are left over, and the caller must ask the user
about them.

Context above a line comes from headings (`outline.py`, `heading_subjects.py`), opening paragraphs
(`introductions.py`) and subjects that may restrict a number (`subjects.py`, `lead_ins.py`).

Within a line: `clauses.py` splits it, `trackers.py` and `occasions.py` end temporary scopes,
`references.py` resolves 该村, and `completion.py` adds what a number shares with its neighbours.

At a number: `content.py` collects what is counted, without `asides.py` and `origins.py`.
"""
