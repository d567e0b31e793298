"""记一次活动: one box for whatever the clerk has, and one page to confirm what was read."""
