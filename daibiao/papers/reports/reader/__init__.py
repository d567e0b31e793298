"""Read what each number and blank of a paper counts. Nothing is counted here.

`paper.py` walks the text. It carries a `selection.py` of rows from the title through headings,
paragraphs and sentences, and asks the classifier (`label_counts.py`) and the declared wordings
(`wordings.py`) what each clause measures (`measures.py`). `tables/` reads cells
by their headings, and `figure_search.py` finds the figure of a typed question.
"""
