"""Attachments of any row: storage, type detection and picture processing."""
