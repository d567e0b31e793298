"""Towns, persons and offices: what they are called, and who may do what under which law."""
