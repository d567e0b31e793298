"""Checks of the names of towns, people and offices, and of who may do what under which law."""
