"""Compare draft rows with stored rows, and save them through the registers' actions."""
