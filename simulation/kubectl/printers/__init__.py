"""kubectl's printers: tables, JSON, YAML, templates and ClusterLab's own notes."""
