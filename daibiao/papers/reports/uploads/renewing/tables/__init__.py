"""Find the table cells of a past report whose numbers are doubtful or could not be read."""
