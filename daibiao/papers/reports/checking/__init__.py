"""Compare the numbers, dates and names that a person or a model wrote with the records.

`reading.py` finds each sentence's values and blanks, and `candidate_totals.py` the totals that each
number may count. `draft_check.py` gives every value its verdict. `linked_values.py` compares those
whose record was chosen already. For the others, `named_events.py` follows the event that a day
names, and `counterparts.py` ranks the recorded values (`fact_index.py`) by similar wording, to
choose within a named record and to order suggestions (`offers.py`). Only then does `verdicts.py`
compare. `derived_values.py` works out shares and remainders. `sources.py` finds the evidence for
clauses without a value, and `wording.py` what only a person can decide. The results are the types
of `papers/reports/check_results.py`.

`text_context.py` counts the statistics that a text needs, and `linking.py` ties values to their
records. `borrowing/` checks names and times that came from another paper.
"""
