"""What a lab offers after a failure: the steps of Why?, and a rematch."""
