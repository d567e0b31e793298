"""Reading plans: data, detected or edited by a user, that says how to parse a sheet."""
