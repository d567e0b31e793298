"""The office's home page: due items, decisions and the year's figures."""
