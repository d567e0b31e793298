"""The models of an election: committee, contests, voters, candidates, polls and recalls."""
