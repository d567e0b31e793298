"""Merge a town's backup into a database that has other towns. Start at `merge.py`."""
