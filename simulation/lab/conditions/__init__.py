"""Conditions: CEL expressions about a lab, the facts that they read, and watches that wait for them."""
