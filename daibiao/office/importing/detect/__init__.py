"""Work out how to read a sheet's tables, and list what that assumes. No cell is changed."""
