"""Pure rules that several cluster components, kubectl and the explainers share."""
