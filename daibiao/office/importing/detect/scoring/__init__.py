"""Score which register a table is, and which field each column is. Start at `matching.py`."""
