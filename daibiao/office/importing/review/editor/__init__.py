"""The editor in which a user sees how a sheet is read, and corrects that."""
