"""Counties, townships, villages, electoral districts, homes and local parameters."""
