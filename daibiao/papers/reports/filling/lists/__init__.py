"""Fill the tables of a form that list records: a row for each record, a source for each column.

`reading.py` proposes the `settings.py` of each list from its title and headings. `records.py`
selects its rows among the `registers.py`, `columns.py` gives their cells, and `rows.py` writes them
into a draft. `following.py` keeps a stored paper's lists current, and `choices.py` is what a page
asks and changes.
"""
