"""Lesson files: their schema, loader, checks and proof. Learners' runs are in clusterlab/lessons/."""
