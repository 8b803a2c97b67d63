"""Node autoscaler, modeled on Cluster Autoscaler."""
