"""Lay out a draft as an official paper (`typeset.py`) and write it to a file (`exporting.py`).

`insets.py` places pictures and footnotes, `letterhead.py` holds the 版头 and 版记, and `masking.py`
makes the copy for publication.
"""
