"""Find the quantities in a text. The entry point is `slots.py`.

`notation.py` matches them (units in `measures.py`, unitless numbers in `slots.py`), and
`candidate.py` holds a match with its context. `rejections.py` lists the reasons to reject one,
with `list_counts.py` and `numerals.py`; `slots.py` skips the articles of a regulation.
`counted.py` finds what is counted (`nouns.py`, `verbs.py`, `implied_nouns.py`).
`blanks.py` finds placeholders for names, and `values.py` gives exact values for arithmetic.
"""
