"""Registry: creates, updates and deletes objects when their log entry is applied."""
