"""Decide whether a matched number is its figure's whole, a part, of another time, or stays open.

In order:

1. `own_words.py` judges the claim itself: its time, mood, basis, owner and subject.
2. `stage.py` takes it through the tables in `cases.py`. A case's judge gets a `NumberInPlace`
   (`position.py`) and returns the binding rejected or rebound, or None if it does not apply.
3. `stage.py` checks it against the other numbers of its paragraph (`contradictions.py`), and
   `duty_courses.py` may add a second reading.

The other modules hold the judges, by subject.
"""
