"""Typos: listed misspellings, near misses of idioms and set phrases, and bigram guesses."""
