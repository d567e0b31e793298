"""Find the quantities in a text. The entry point is `slots.py`.

`notation.py` matches them (units in `measures.py`, unitless numbers in `bare.py`), and
`candidate.py` holds a match with its context. `nonslots.py` lists the reasons to reject one
(`list_counts.py`, `expressions.py`, `ordinals.py`, `numerals.py`); the articles of `regulations.py`
are skipped. `counted.py` finds what is counted (`nouns.py`, `verbs.py`, `implied_nouns.py`).
`blanks.py` finds placeholders for names, and `values.py` gives exact values for arithmetic.
"""
