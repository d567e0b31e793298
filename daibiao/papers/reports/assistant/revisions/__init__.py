"""Merge text that was written elsewhere into a draft, and word the request for such a text.

`comparison.py` finds the changes in an exported file, and `text_comparison.py` those in any other
text, which `matching.py` places in the draft's `outline.py`.
`revised_paragraphs.py` aligns each change with the paragraph that it replaces.
"""
