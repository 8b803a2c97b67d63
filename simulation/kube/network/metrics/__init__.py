"""metrics-server and the metrics APIs."""
