"""Simulation kernel: time, events, randomness and work budgets. Independent of Kubernetes."""
