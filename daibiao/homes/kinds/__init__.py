"""The models and register declarations of deputies' homes."""
