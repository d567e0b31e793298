"""Start a built-in paper from the records, and suggest the cases and sentences that it lacks."""
