"""Projection: read-only views of a lab's state, for the page's diagrams and story."""
