"""Parse headings and cells for forms, the API and the import. Start at `lines.py`."""
