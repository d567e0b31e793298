"""Pages that upload workbooks, preview an import and correct how its sheets are read."""
