"""The office's pages for residents' opinions."""
