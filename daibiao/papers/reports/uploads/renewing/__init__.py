"""Find the edits that turn a past report into this year's; `drafts/compose.py` makes them.

`reader/` names the figure of each number.

The modules take the counted values (`report_context.py`) and propose edits (`edits.py`).

Replaced: `numbers.py`, `names.py`, `source_town.py`, `years.py`, `sessions.py`
and `front_matter.py` (speaker and date). `doubts.py` holds back numbers, such as
those of `outliers.py` and `tables/`. `cleanup.py` removes debris.

Marked for review: `captions.py`, `rough_shares.py`, and the dated sentences of `last_years.py`,
found with `dated_rows.py`, `unconfirmed_names.py` and the weights of `one_year.py`.

`period_words.py` updates the dates of a text that was written here for another period.
"""
