"""Controller framework: the manager, work queue, leader election and shared helpers."""
