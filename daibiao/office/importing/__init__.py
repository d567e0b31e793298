"""Import workbooks into the registers. The entry points are in `actions.py`."""
