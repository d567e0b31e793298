"""The notices and forms of an election, and the import of its workbooks."""
