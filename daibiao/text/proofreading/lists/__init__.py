"""Checks of lists: the announced count, consecutive numbering and consistent separators."""
