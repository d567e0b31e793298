"""Match one claim to a figure, or give the reason why none matches. Start at `matcher.py`.

`figure_words.txt` lists each figure's terms, `scoring.py` scores them and `candidates.py` chooses.
`kind_filters.py` narrows a figure to a kind, `name_filters.py` to a name or months.
`objections.py`, `matcher.py` (a campaign or another office) and `antecedents.py` (an earlier
number that was not understood) leave a number open. `result.py` defines `Binding`.
"""
