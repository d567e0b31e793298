"""Funds, budgets and deputies' subsidies."""
