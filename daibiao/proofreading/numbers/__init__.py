"""Numbers and what they owe each other, read once for all rules.

Sums: `totals.py`, `left_over.py`, `worked_out.py`; in tables: `in_tables.py`, `by_headings.py`.
Of the roll of deputies: `roll.py`. Products: `products.py`. A range without its dash: `glued.py`.
Then and now: `changes.py`, `grown.py`.
Shares: `shares.py` (percentages), `rough_shares.py` (不到八成),
`named_shares.py`, `any_share.py`. What a thing is measured in: `measurable.py`, `topics.py`.
What a text says where a counted figure stands: `stated.py`.
Sums and shares that are too far off for a slip: `far/`.
"""
