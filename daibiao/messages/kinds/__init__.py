"""The models of notices and delivery channels."""
