"""Pages for the annual work plan."""
