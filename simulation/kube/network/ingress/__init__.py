"""Ingress and Gateway configuration and rules. The `nginx` package handles requests with them."""
