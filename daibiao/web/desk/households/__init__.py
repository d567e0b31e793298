"""Pages for contact households and their requests about personal data."""
