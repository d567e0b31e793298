"""A quantity read as a claim (`claim.py`): what is counted, whose, when, against what.

Start at `reader.py`, which goes line by line (`line_reader.py`) and keeps what has been said so
far (`scope.py`). A word that plays no part is left over, and whoever uses the claim must ask.

Over a line: headings (`above.py`, `narrowed.py`, `headed.py`), a sentence that opens the outlook
or a term (`introductions.py`), a campaign that may be all that a number is of (`led_in.py`,
`subjects.py`).
In a line: `clauses.py`, who acts (`acting.py`), whether a day told of is over (`event.py`,
`afterthoughts.py`),
what ends with its `brackets.py`, `items.py` or `contrasts.py`, what an item is about
(`labels.py`), 该村 (`pointing.py`), 两村分别 (`turns.py`), what the number before has said
(`again.py`).
At a number: what its words tell (`telling.py`) without `asides.py` and `origins.py`, what it is
measured by (`measured.py`), what the words behind it pick (`picking.py`).
"""
