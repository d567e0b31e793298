"""The mapping of columns to fields, and values taken from around a table."""
