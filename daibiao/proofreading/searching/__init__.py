"""Searching a text quickly: a pattern is compiled late, and tried only where it may match.

All patterns go through `when_used.py`. `literals.py` tells which characters one needs,
`holding.py` which lines hold them (`pairs.py` where), and `first_signs.py` with which a match can
begin. In a long text the outline of a pattern (`outlining.py`, `outlines.py`) tells at which places
a match may begin, all places being the bits of one number (`bits.py`); `starts.py` remembers them.
`tables.py` looks all places up at once, and `phrases.py` finds those with a phrase nearly right.
`repeats.py` finds the lines that say something twice in a row.
"""
