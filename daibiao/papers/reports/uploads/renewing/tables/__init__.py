"""Doubt the cells of a past report's tables, and mark those that could not be read."""
