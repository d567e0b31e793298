"""The rules that turn an uploaded text into this year's (`renewing/`)."""
