"""Compare a paper with the records, and list what is left to do in it.

`paper_review.py` is the one review that pages, exports, signing and commands use; `stored.py` gives
that of a stored report. It has a row for each value and blank (`value_rows.py`) with the recorded
values that it may mean (`offers.py`), the proofreader's findings (`remarks.py`), and from these the
list of things to do (`todo_list.py`). `value_choices.py` answers the words typed into a blank.
"""
