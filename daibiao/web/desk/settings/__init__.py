"""The office's settings pages."""
