"""Consent to publish a photograph, a telephone number or an opinion."""
