"""Fault injection for power, links, processes and membership. Acts only on physical state."""
