"""The direct election and recall of deputies."""
