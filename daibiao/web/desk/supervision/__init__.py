"""Pages for inspection stops and follow-ups."""
