"""Searching a text quickly: a pattern is compiled late, and tried only where it may match.

All patterns go through `when_used.py`. `literals.py` tells which characters one needs,
`holding.py` which lines hold them, and `first_signs.py` with which a match can begin.
In a long text the outline of a pattern (`outlining.py`, `outlines.py`) tells at which places a
match may begin, all places being the bits of one number (`bits.py`); `tables.py` looks them all up.
`repeats.py` finds the lines that say something twice in a row.
"""
