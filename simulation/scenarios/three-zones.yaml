# The shop in three zones. Each zone has one control plane node, two workers and a third of every app's replicas.
#
# The shop survives the loss of any one zone. `nodeTaintsPolicy: Honor` leaves a failed zone out of the spread, so
# the replacement pods can run in the other two.
extends: default
title: Three zones
controlPlane: [{zone: a}, {zone: b}, {zone: c}]
workers: [{zone: a}, {zone: b}, {zone: c}, {zone: a}, {zone: b}, {zone: c}]
load:
  shop.local/: 300
  shop.local/cart: 90
placement:
  default/web: [worker-1, worker-2, worker-3, worker-4, worker-5, worker-6]
  default/cart: [worker-1, worker-2, worker-3]
  default/pay: [worker-4, worker-5, worker-6]
  default/report: [worker-3]
  kube-system/coredns: [worker-2, worker-6]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-5]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 6
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            nodeTaintsPolicy: Honor
            labelSelector: {matchLabels: {app: web}}
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 3
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            nodeTaintsPolicy: Honor
            labelSelector: {matchLabels: {app: cart}}
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay, labels: {app: pay}}
  spec:
    replicas: 3
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            nodeTaintsPolicy: Honor
            labelSelector: {matchLabels: {app: pay}}
        containers:
          - name: pay
            image: shop.local/pay:1.4
            resources: {requests: {cpu: 250m, memory: 256Mi}, limits: {cpu: 325m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
