"""The `daibiao` command, the server, upgrades, backups and nightly work."""
