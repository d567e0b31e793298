"""The models and register declarations of households, visits and assistance."""
