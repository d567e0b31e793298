"""What a user sees and changes: an import's questions, the plan editor, and recovery."""
