"""Deputies' homes (代表之家): equipment, reception days, wall boards, rules and standards."""
