"""Make the requests to a chat model for a stored report, and take in its answers."""
