"""Read the records for a paper: as values to quote, and as one-line facts to check its text.

`wording/` declares, for each register, which records a paper may cite and how they are worded;
`kinds.py` collects the declarations. `store.py` loads the records for one paper, `selection.py`
chooses the records to cite as examples, and `citations.py` ties quoted words to their row.
`rendering.py` fills a sentence pattern (`patterns.py`) from the records.

`fact_book.py` gives one fact by its key, with `record_lines.py` for a record and `counted_facts.py`
for a total. `period_facts.py` lists all facts of a period. `contents.toml` words the totals.
`cleared_news.py` redacts a news item, and `returned_masks.py` finds a redaction (某某) that a chat
model copied into the paper.
"""
