"""Pages for an event's roll call and sign-in sheet."""
