"""Find the statistic that a table's cell asks for, from the headings of its row and column."""
