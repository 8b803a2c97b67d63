"""Admission plugins: they mutate or reject an object based on the state of the cluster."""
