"""The content of wall boards, posters, reception notices and QR labels."""
