"""Presets that turn unusual layouts into one row per record and one column per fact."""
