"""The registers, each with its tables, rules and steps."""
