"""Ask a chat model that the administrator has set, and keep its reply as it comes."""
