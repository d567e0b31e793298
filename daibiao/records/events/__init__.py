"""Dated events with their attendance, shared by several registers."""
