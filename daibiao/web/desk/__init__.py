"""The township office's pages. `access.py` builds the context of each request."""
