"""The models and register declarations of users, deputies, groups, units and awards."""
