"""Build the wall boards, posters, reception notices and QR labels of deputies' homes."""
