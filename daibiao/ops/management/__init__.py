"""Django's package for management commands; the product's commands are in `ops/commands/`."""
