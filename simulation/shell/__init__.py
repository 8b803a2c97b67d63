"""A bash-like shell with its builtins and text utilities.

The shell knows nothing about Kubernetes or Docker. It reaches files, time and other programs through a `Host`.
"""
