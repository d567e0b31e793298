"""Parse a sheet's tables into records, as its reading plan prescribes."""
