"""Small helpers that several rules share."""
