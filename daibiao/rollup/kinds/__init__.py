"""The models of county notices, their enclosures and the towns' submission files."""
