"""Which register a table is, and which of its columns is which field."""
