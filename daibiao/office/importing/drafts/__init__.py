"""The database rows that an import proposes to write, and the township data they refer to."""
