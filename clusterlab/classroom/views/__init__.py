"""HTTP views for live classes."""
