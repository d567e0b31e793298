"""Fill a template: its blanks, their links and offers, and what is left to do."""
