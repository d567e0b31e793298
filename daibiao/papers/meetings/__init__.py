"""Build the papers of a session or presidium meeting from its records."""
