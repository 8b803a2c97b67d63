"""DaemonSet controller and its status cache."""
