"""Bills, suggestions, opinions and disputes, with their workflows and deadlines."""
