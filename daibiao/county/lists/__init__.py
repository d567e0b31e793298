"""Join the rows that townships return on a county's list form into that form."""
