"""Static pods: pods that a kubelet runs from manifests on its disk."""
