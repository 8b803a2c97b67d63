"""ingress-nginx annotations: parsing, and the features that they configure."""
