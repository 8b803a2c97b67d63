# The raffle split into two Deployments, plus a photo pod that is too big for any worker.
placement:
  default/page: [worker-2]
  default/tickets: [worker-4]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: page, labels: {app: page}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: page}}
    template:
      metadata: {labels: {app: page}}
      spec:
        containers:
          - name: page
            image: ghcr.io/shop/page:1.0
            ports: [{containerPort: 8080}]
            resources: {requests: {cpu: 50m, memory: 64Mi}}
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: tickets, labels: {app: tickets}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: tickets}}
    template:
      metadata: {labels: {app: tickets}}
      spec:
        containers:
          - name: tickets
            image: ghcr.io/shop/tickets:1.0
            ports: [{containerPort: 9000}]
            resources: {requests: {cpu: 50m, memory: 64Mi}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: photo, labels: {app: photo}}
  spec:
    replicas: 0
    selector: {matchLabels: {app: photo}}
    template:
      metadata: {labels: {app: photo}}
      spec:
        containers:
          - name: album
            image: ghcr.io/shop/album:1.0
            ports: [{containerPort: 8080}]
            resources: {requests: {cpu: 600m, memory: 128Mi}}
          - name: resize
            image: ghcr.io/shop/resize:1.0
            ports: [{containerPort: 9000}]
            resources: {requests: {cpu: 600m, memory: 128Mi}}
