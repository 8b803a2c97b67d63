lesson: why-three-not-four
last: true
cases:
  - {one: cp-1, two: cp-2}
  - {one: cp-2, two: cp-3}
breaks:
  - kubectl scale deployment web --replicas=8
  - power-off {one}
  - power-off {two}
answer: {objects: ["Node/{one}", "Node/{two}"]}
clues:
  quorum:
    - {printed: "etcdserver: no leader"}
    - {printed: "is unhealthy: failed to commit"}
  unreachable:
    - {printed: "connect to host {one} port 22: No route to host"}
    - {printed: "connect to host {two} port 22: No route to host"}
evidence: etcdctl endpoint status --cluster
shortest:
  - kubectl get deployments
  - etcdctl endpoint status --cluster
  - ssh {one} crictl ps
  - ssh {two} crictl ps
repair: ["power-on {one}", "power-on {two}"]
lazy:
  - {lines: ["power-on {one}"], loses: intact}
