"""The models and register declarations of supervision."""
