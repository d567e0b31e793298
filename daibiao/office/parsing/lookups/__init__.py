"""Resolve names in cells to a township's existing deputies, villages, homes and events."""
