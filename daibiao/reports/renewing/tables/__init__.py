"""Renew the tables of a past report, as found by `prose/cells.py`. Start at `numbers.py`.

`labels.py` collects each cell's headings, `headings.py` finds their figure, `measures.py` the unit
and `sums.py` the 合计 cells. `doubts.py` rejects readings that the rest of the table contradicts.
`unstructured.py` flags the numbers of a table that lost its shape.
"""
