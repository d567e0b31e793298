"""Confine a figure to the session, the hosts or the subset of rows that its words name."""
