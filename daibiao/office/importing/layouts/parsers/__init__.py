"""Parse the rows of tables, cross tables and forms into records, applying the row rules."""
