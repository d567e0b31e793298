"""Text that was pasted from web pages, and blanks that were left in a template."""
