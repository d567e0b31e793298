"""Work out which statistic each number and blank of a paper states. Nothing is counted here.

`paper.py` walks the text. It carries the record filters that the text implies (`selection.py`) from
the title through headings, paragraphs and sentences, and asks the classifier (`label_counts.py`)
and the declared wordings (`wordings.py`) what each clause measures (`measures.py`). `tables/` reads
cells by their headings, and `figure_search.py` finds the statistic that a typed question asks for.
"""
