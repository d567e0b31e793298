"""Resolve each line: look up its names, raise questions, apply answers and build draft rows."""
