"""Build the requests to a chat model about a stored report, and process the model's replies."""
