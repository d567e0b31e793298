"""A deputy's record (履职档案), read from the registers, with objections and optional scores."""
