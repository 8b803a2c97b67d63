"""Assignments: what instructors can assign, and how students start and review the work."""
