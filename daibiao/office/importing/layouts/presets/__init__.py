"""Built-in reshapings that give unusual tables one row per record and one column per value."""
