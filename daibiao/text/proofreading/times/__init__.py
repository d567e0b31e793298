"""Checks of years, sessions and durations."""
