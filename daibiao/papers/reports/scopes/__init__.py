"""Whom and which days a paper, a paragraph or a table's cell is about."""
