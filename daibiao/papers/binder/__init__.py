"""Print a year's records as one volume for inspectors (迎检台账), and a sheet for each event."""
