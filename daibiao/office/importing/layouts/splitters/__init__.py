"""Split or join parsed rows into records, and derive further registers' records from them."""
