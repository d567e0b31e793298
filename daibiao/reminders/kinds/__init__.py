"""The model of reminders given to a matter's holder (催办)."""
