empty: true
workers: [{zone: a}, {zone: b}]
placement:
  kube-system/coredns: [worker-1, worker-2]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
worker: {memory: 2Gi}
