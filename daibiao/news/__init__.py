"""Propose an event from a pasted notice, sign-up list, chat or news item, and record it."""
