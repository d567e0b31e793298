"""The plan editor: the changes that a user can make, and the sheet with its reading on it."""
