"""离任交接: find what former deputies left behind, propose successors, and save them together."""
