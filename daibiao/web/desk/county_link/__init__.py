"""Pages for a town's submissions to its county, and for the county's notices."""
