"""The county's Excel forms: `grid.py` suggests a figure per cell, `workbooks.py` fills them."""
