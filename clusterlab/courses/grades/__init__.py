"""Grades: the work that earns them, the rules that compute them, and the gradebook."""
