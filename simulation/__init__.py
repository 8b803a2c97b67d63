"""Deterministic Kubernetes cluster simulation.

This package never uses the wall clock, threads, sockets or Django. The caller passes in time, a random
seed and commands, and gets changes back.
"""
