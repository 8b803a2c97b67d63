empty: true
workers: [{zone: a}, {zone: a}]
placement:
  kube-system/coredns: [worker-1, worker-2]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
