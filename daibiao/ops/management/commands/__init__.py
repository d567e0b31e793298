"""Django management commands. There are none: see `ops/commands/`."""
