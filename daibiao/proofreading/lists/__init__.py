"""Lists: as many things as were said, a numbering that follows, one separator in a row."""
