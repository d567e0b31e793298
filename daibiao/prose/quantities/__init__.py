"""Find the quantities in a text. The entry point is `slots.py`.

`notation.py` matches them (units in `measures.py`, unitless numbers in `slots.py`), and
`candidate.py` holds a match with its context. `rejections.py` lists the reasons to reject one
(`list_counts.py`, `rejections.py`, `rejections.py`, `numerals.py`); the articles of `slots.py`
are skipped. `counted.py` finds what is counted (`nouns.py`, `verbs.py`, `implied_nouns.py`).
`blanks.py` finds placeholders for names, and `values.py` gives exact values for arithmetic.
"""
