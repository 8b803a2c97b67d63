"""The rematch: repeats the failure behind an outage after the visitor has changed the lab."""
