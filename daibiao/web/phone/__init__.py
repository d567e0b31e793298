"""The deputies' pages, designed for phones."""
