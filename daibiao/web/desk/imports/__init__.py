"""Pages that upload workbooks, preview an import and edit its plan."""
