"""What follows a failure in a lab: Why?, and the rematch."""
