"""Physical layer, with or without Kubernetes: machines, their memory and disks, and network links."""
