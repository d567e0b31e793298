"""One table that tells of two books, and one line that tells of several rows."""
