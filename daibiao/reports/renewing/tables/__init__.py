"""The tables of a past report, as `prose/cells.py` finds them. Start at `numbers.py`.

`headings.py` reads what a cell asks for, `measures.py` in which measure, `sums.py` the cells 合计.
`doubts.py` opens a number again where the rest of its table speaks against the reading,
`loose.py` those of a table that has lost its shape.
"""
