"""Queries about Services, routes, NetworkPolicies and the path of a request."""
