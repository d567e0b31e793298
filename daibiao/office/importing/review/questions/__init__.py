"""The questions of an import: one for each word, column or table, however many rows ask it."""
