"""Finds a sheet's tables, and parses their headers, titles and section rows."""
