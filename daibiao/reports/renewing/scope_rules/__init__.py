"""Rules for numbers that match a figure, but whose sentence gives them another scope.

`registry.py` lists the rules in order. Each takes a `NumberInPlace` (`position.py`) and returns a
rejected or rebound binding, or None if it does not apply. The other modules hold the rules, by
subject.
"""
