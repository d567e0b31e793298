"""The models and register declarations of bills, suggestions, opinions and disputes."""
