"""Deployment controller, with its scaling, revision and status rules."""
