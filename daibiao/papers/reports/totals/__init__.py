"""Count statistics for a town or county, apply typed-in totals, and say how certain each is."""
