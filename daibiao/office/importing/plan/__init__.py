"""A reading of a sheet as data: what detection proposes, a user edits and execution follows."""
