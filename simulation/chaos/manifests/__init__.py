"""Turns the files given to `clusterlab chaos` into a lab. Hosted labs and grades use none of this."""
