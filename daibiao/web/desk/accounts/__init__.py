"""Pages that manage accounts and print login slips."""
