"""Present an import's questions: one for each value, column or table, however many rows ask."""
