"""Renew the tables of a past report, as found by `prose/cells.py`. Start at `numbers.py`.

`labels.py` collects each cell's headings, and `headings.py` finds their figure. `doubts.py` rejects
readings that the rest of the table contradicts. `unstructured.py` flags the numbers of a table that
lost its shape.
"""
