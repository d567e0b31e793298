"""Find what a paper took from another and the town's records lack, and what can stand for it."""
