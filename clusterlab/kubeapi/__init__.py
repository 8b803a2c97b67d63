"""The Kubernetes API of each lab, for real clients such as kubectl, Helm and k9s."""
