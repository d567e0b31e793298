"""请大模型复核: a model says which recorded value each number of a paper means.

`request.py` words the paper with its numbers blanked, beside the facts. `answer.py` turns the
reply into links, and `remarks.py` reads what it says of whole sentences. A link may be a query
(`queries.py`).

The model never sees the paper's values. What it copies from a fact only points at that, and
`checking/` compares.
"""
