"""Merge text that was revised elsewhere into a draft, and build the request for such a revision.

`comparison.py` finds the changes in an exported file, and `text_comparison.py` those in any other
text, which `matching.py` aligns with the draft's sections (`outline.py`). `revised_paragraphs.py`
turns each change into a paragraph. `order.py` builds the request to a model, in which
`placeholders.py` hides private words.
"""
