"""County totals, and the files and notices that towns and their county exchange."""
