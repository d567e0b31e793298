"""Export registers as workbooks, empty templates and printed tables."""
