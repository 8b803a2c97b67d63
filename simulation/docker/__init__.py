"""Docker CLI: the client for container engines on servers without an orchestrator."""
