"""What a page is made of: stretches (`spans.py`), list marks, and numbers with a measure word."""
