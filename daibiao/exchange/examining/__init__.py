"""Examines each line: looks up its names, raises questions and applies users' decisions."""
