"""Generate an invented county with a full year of records. Start at `county.py`."""
