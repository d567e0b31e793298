"""The handling units' pages."""
