"""Virtual objects and statuses: computed when a client reads them instead of being stored."""
