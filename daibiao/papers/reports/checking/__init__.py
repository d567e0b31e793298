"""Check the sentences that a person or a model wrote against the records.

`draft_check.py` goes through a draft, and `paper_reader.py` finds each sentence's values.
`linked_values.py` compares those that have a link. For the others, `named_figures.py` asks the
reader that fills blanks which total a number is, and `named_events.py` follows the event that a day
names. `counterparts.py` ranks the values of `fact_index.py` by like words, to choose within a named
record and to order `offers.py`. Only then does `verdicts.py` compare. `derived_values.py` works out
shares and remainders.

`sources.py` finds the facts of clauses without a value, and `wording.py`
what only a reader can judge. The results are the types of `papers/reports/check_results.py`.

`linked_blanks.py` writes linked values into blanks, and `kept_links.py` keeps a sentence's links
when a word of it changes. `borrowing/` checks names and times that came from another paper.
"""
