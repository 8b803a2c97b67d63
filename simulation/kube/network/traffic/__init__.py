"""Traffic model: computes request rates and outcomes for users and in-cluster clients."""
