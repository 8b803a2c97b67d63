"""Containers: the runtime, the Docker engine, registries, image builds and the process model."""
