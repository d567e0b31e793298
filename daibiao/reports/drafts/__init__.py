"""A report while it is written: paragraphs of words and chips, a chip never cut (`draft.py`).

`beginning.py` makes one from a composed text; `stored.py` keeps it and reads it from the page, of
which nothing is trusted. `said.py` counts chips again, also the bars of `charts.py`. `review.py`
holds it against the registers, `remarks.py` places each finding, `mending.py` mends one in a
press, `second_look.py` adds the language model's. `differing.py` compares two,
`earlier.py` lets one begin the next.
"""
