"""Three-way merge of the last import, the new file and the present record."""
