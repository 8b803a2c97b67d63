"""Data plane of the ingress controller: rate limits, authentication and proxying to upstreams."""
