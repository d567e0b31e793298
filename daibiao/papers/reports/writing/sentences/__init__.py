"""Generate sentences and paragraphs from the records.

`subjects/*.toml` hold the sentence patterns, which `facts/rendering.py` fills. `planning.py`
decides which sentences a paragraph has, and `paragraphs.py` writes them without touching the
clerk's sentences.
"""
