"""Define and count every figure of a report. Start at `figure.py`."""
