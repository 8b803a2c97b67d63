"""Attempts at hands-on tasks: practice and exams, with their clocks, grading and results."""
