"""`create`, `run`, `expose` and `autoscale`: commands that generate a manifest from their flags."""
