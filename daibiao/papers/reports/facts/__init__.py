"""Read records as facts that a paper may quote, each linked to its source row.

`kinds.py` lists the sets of records to mention and what may be quoted of them. `store.py` reads
them for one paper; `selection.py` chooses among them; `citations.py` is the link back.
"""
