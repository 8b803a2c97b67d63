"""API types. Each struct has the fields that the simulation uses, and keeps the others as written."""
