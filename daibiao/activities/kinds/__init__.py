"""The models and register declarations of trainings, activities and publications."""
