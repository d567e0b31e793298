"""Propose plans for a sheet and say what they assume. No cell is changed."""
