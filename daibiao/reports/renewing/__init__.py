"""A past report becomes this year's; what cannot be bound stays open. Start at `compose.py`.

It is given all that was counted (`wanted.py`) and changes the text at once (`edits.py`).
Put in: `numbers.py`, `names.py`, `writer.py` (for a neighbour's name), `years.py`, `sessions.py`,
`opening.py` (speaker and day), `bases.py` (what a rate is of), `either.py` (a number for two
figures), `said_again.py` (one that is pointed back at), the numbers in `tables/`.
Narrowed: what the text gives to one session (`one_session.py`).
Held back (`doubted.py`): a number far from last year's (`far_off.py`), or at odds with its table.
Taken out: debris (`cleaning.py`), captions of lost pictures (`captions.py`).
Marked, each once (`told_once.py`): rough shares (`rough_shares.py`) and what only last year had
(`last_years.py`, with `cases.py`, `listed.py`, `named_there.py` and the weights of `one_year.py`).
What was written here keeps its figures (`settled.py`), also for another time (`other_time.py`).
`phrases.py` knows a place again by its words (`context.py`).
"""
