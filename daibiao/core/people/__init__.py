"""Accounts and roles, deputies and their mandates, groups and handling units."""
