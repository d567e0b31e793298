"""The fact sheet (依据清单): numbered facts from which anybody can write a paper.

`contents.toml` says what a sheet may hold and how it is worded. `fact_book.py` gives the fact of a
key as the records are now, with `counted_facts.py` for counts and `matters.py` for states.
`selection.py` chooses, `entries.py` and `left_out_items.py` keep numbers and ticks, `request.py`
words the request, and `answer.py` reads what comes back.

`outgoing.py` is the gate that every request passes. `cases.py` has the words that leave only by the
clerk's choice, `held_texts.py` finds personal words where they were retyped, and
`returned_masks.py` finds a mask that came back.
"""
