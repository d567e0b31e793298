"""Fill the blanks and tables of a template or form from the records."""
