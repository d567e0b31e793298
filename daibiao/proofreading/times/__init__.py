"""Years and days: which year a paper speaks of, which have no place in it, how long things took."""
