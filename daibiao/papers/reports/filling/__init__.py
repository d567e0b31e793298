"""Fill a template: its blanks, their links and offers, and the table that shows them."""
