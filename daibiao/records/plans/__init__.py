"""Annual work plans, village plans and calendar subscriptions."""
