"""Protect every POST form against repeated sends, stale values, an expired login and lost files.

`middleware.py` applies all four to whatever HTML a view returns, so a view does nothing for them.
"""
