"""Generate sentences and paragraphs from facts.

`subjects/*.toml` hold the wordings, in the syntax of `rendering.py`, which fills one
pattern. `planning.py` decides which sentences a paragraph has, and `paragraphs.py` writes them
around the clerk's own.
"""
