"""Draft rows, their keys, and the township's data that builders look up."""
