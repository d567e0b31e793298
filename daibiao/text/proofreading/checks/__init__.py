"""Building blocks for rules (patterns, word lists, a per-line cache) and for merging findings."""
