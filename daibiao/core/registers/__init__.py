"""The types that declare a register, and the single write path. Start at `register.py`."""
