"""The models of import jobs, plans, learned mappings and unwritten rows."""
