"""Pages for logging in, first setup, password resets and the user's profile."""
