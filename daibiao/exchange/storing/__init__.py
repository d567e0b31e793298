"""Drafts compared with the rows that are there, and written through the registers' actions."""
