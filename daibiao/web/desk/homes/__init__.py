"""Pages for deputies' homes: rotas, wall boards and checks against a standard."""
