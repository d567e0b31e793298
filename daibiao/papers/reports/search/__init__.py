"""Find a figure by its words, and answer the questions of the search box."""
