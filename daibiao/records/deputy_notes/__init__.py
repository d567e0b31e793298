"""Notes sent from a deputy's phone (随手记), each stored once."""
