"""Count figures for a town or a county, add the stated totals, and say how sure they are."""
