"""Text that was edited elsewhere comes back: a Word file, a pasted paragraph, a model's polish.

`comparison.py` finds the changes from the words alone, so it needs no bookmarks; `chip_restore.py`
puts the chips back and notices changed facts.
"""
