"""The models of plan items, village plans and calendar links."""
