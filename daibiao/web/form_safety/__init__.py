"""Protect every POST form against repeated sends, stale values and an expired login.

`middleware.py` applies all three to whatever HTML a view returns, so a view does nothing for them.
"""
