"""Uploaded files to write from: past reports (`reader.py`) and bulletins (`bulletins.py`)."""
