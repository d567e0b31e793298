"""Numbers that follow from other numbers. The extractors find relations; `check.py` computes."""
