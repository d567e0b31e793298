"""The bound volume for an inspection of the ledgers (迎检台账), and record sheets of events."""
