"""Inbox notices, and their delivery by mail, chat robot or SMS."""
