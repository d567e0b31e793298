"""Numbers whose own words fit a figure, while their sentence gives them to something else.

`to_others.py` lists the rules; each is given a number in its sentence (`placed.py`). They ask
about an inspection or a meeting (`of_an_occasion.py`), the days of a session (`of_a_sitting.py`),
reception days (`of_a_reception.py`), one of many (`of_one.py`, `of_a_place.py`), some of the homes
or deputies (`of_homes.py`, `of_deputies.py`) and another figure (`counted_otherwise.py`).
`carried_on.py` holds what a sentence said before, `done_by_others.py` work that no register has.
"""
