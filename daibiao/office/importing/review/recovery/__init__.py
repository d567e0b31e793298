"""Find records that an import overwrote with different ones, and restore them."""
