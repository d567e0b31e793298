"""The pages of the office, handling units, the county, deputies and residents."""
