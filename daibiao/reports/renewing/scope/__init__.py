"""Decide whether a matched number is its figure's whole, another figure, or stays open.

`stage.py` takes each number through the table in `cases.py`. A case's judge gets a `NumberInPlace`
(`position.py`) and returns the binding rejected or rebound, or None if it does not apply. The other
modules hold the judges, by subject. `duty_courses.py` only adds a second reading to the result.
"""
