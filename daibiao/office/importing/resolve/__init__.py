"""Turn parsed rows into proposed database rows: look up names, ask questions, apply answers."""
