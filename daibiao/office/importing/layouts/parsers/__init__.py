"""Line parsers for tables, matrices and forms, and the row rules that they apply."""
