"""Residents' submissions by QR code, and their receipts."""
