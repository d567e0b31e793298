"""Read an uploaded file (`reader.py`), and turn its text into this year's (`renewing/`)."""
