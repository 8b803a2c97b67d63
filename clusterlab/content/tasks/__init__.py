"""Hands-on tasks: their file format, their labs and their grading. Attempts are in clusterlab/practice/."""
