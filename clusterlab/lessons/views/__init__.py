"""HTTP views for the home page and lessons."""
