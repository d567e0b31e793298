"""Create, encrypt, rotate and restore backups."""
