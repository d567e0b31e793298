"""Lay out a draft as an official paper (`typeset.py`) and write it to a file (`exporting.py`).

`insets.py` places pictures and footnotes, `letterhead.py` holds the letterhead and imprint, and
`masking.py` makes the copy for publication. `own_file.py` writes a draft back into the Word or
Excel file that it began from.
"""
