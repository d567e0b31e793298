"""What a line proposes to write, and what is known of the township meanwhile."""
