"""Score registers and columns by headings and cells. Start at `matching.py`."""
