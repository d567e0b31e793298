"""Turn a past report into this year's; what cannot be bound stays open. Start at `compose.py`.

The packages decide which figure each number is, in this order: `gazetteer/` supplies the town's
names, `matching/` matches one claim, `classifier/` gives trained odds, `scope/` decides how much of
the figure is meant, and `binding/` takes a whole text through them.

The modules take the counted values (`report_context.py`) and apply all edits at once (`edits.py`).

Replaced: `numbers.py`, `tables/`, `names.py`, `source_town.py`, `years.py`, `sessions.py`,
`front_matter.py` (speaker and date) and `rate_bases.py`. `one_session.py` narrows figures to a
named session. `doubts.py` holds back numbers, such as `outliers.py`. `cleanup.py` removes debris.

Marked for review: `captions.py`, `rough_shares.py`, and the dated sentences of `last_years.py`,
found with `dated_rows.py`, `unconfirmed_names.py` and the weights of `one_year.py`.

Text written here keeps its figures (`prior_bindings.py`), also for another period
(`period_words.py`). `phrases.py` recognises a number by the words around it.
"""
