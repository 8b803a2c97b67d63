"""Messages between web processes and hosts, over Redis."""
