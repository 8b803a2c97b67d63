"""HTTP views for courses."""
