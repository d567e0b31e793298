"""Turn a sheet into lines by following a plan."""
