"""Normalise typed or pasted text, keeping a map to the original offsets. Start at `tidy.py`.

Each step yields `Change`s: `symbols.py`, `pinyin_and_traditional.py` (traditional characters),
`spaces.py`, `line_wraps.py` (lines broken by a PDF) and `paragraphs.py` (lost paragraph breaks).
"""
