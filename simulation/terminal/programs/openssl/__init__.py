"""openssl: creates and inspects the keys, CSRs and certificates used in the Kubernetes documentation's tasks."""
