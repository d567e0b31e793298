"""The election law's rules for dates, numbers and ballots, without database access."""
