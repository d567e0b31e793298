"""Where the tables of a sheet lie, what heads them, and what stands over and between their rows."""
