"""Generate sentences and paragraphs from facts.

`subjects/*.toml` hold the sentence patterns, which `facts/rendering.py` fills. `planning.py`
decides which sentences a paragraph has, and `paragraphs.py` writes them around the clerk's own.
"""
