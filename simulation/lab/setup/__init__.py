"""Setup of a new lab from its scenario."""
