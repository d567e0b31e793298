"""The forms, steps and letters for handling matters, shared by several interfaces."""
