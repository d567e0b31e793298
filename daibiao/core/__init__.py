"""The write path, its audit log, accounts and places, and the services that registers share."""
