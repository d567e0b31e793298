"""Generate a built-in kind of paper from the records, and suggest examples and sentences to add."""
