"""Compare an import's proposed rows with the stored ones, and save them."""
