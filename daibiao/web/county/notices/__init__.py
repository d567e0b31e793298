"""Pages for county notices, their receipts and the tables that towns return."""
