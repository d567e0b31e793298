"""Find the edits that turn a past report into this year's; `drafts/compose.py` applies them.

`reader/` finds the statistic that each number states. The modules here take the counted values
(`report_context.py`) and propose edits (`proposed_edit.py`).

Replaced: `numbers.py`, `names.py`, `source_town.py`, `years.py`, `sessions.py` and
`front_matter.py` (speaker and date). `doubts.py` holds back numbers, such as those of `outliers.py`
and `tables/`. `cleanup.py` removes leftovers of copying.

Flagged for review: `captions.py`, `rough_shares.py`, and the dated sentences of `last_years.py`,
found with `dated_rows.py`, `unconfirmed_names.py` and the weights of `one_year.py`.
`period_words.py` updates the dates of a text that was written in this program for another period.
"""
