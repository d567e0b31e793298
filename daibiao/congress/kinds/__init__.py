"""The models and register declarations of sessions, meetings and votes."""
