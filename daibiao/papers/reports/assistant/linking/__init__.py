"""Ask a chat model which recorded value each number of a paper means (请大模型复核).

Such a pairing is a link. `request.py` builds the request: the recorded totals and records, and the
paper with its numbers blanked. `answer.py` parses the reply into links, and `remarks.py` parses its
comments on whole sentences. A link may be a query that counts records (`queries.py`).

The model never sees the paper's values. A value that it copies from the records only identifies
that recorded value, and `checking/` compares.
"""
