"""Consent to publish a photograph, a phone number or an opinion."""
