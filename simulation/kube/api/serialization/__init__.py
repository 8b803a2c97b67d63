"""Serialization: loads manifests, and converts objects to and from the API's JSON."""
