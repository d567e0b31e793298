"""Pages for the hand-over to a new clerk."""
