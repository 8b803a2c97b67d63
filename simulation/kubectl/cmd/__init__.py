"""kubectl's commands: what each verb reads, writes and waits for."""
