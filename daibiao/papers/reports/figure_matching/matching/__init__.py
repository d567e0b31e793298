"""Find the figure that a claim's words name. How much of it is meant is decided in `scope/`.

`figure_words.txt` lists each figure's terms, `scoring.py` scores them, `candidates.py` ranks them
and `matcher.py` chooses. `kind_filters.py` and `name_filters.py` write a kind, a name or months as
a filter. `antecedents.py` resolves what a number continues, and `derived_numbers.py` finds sums and
shares. `result.py` defines `Binding`, and `reasons.py` why one stays open.
"""
