"""Change a stored draft, and save each version."""
