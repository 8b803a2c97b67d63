"""kube-scheduler: assigns pods to nodes, one pod at a time."""
