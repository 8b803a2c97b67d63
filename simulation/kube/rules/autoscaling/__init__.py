"""HorizontalPodAutoscaler controller, and the pure functions that turn metrics into a replica count."""
