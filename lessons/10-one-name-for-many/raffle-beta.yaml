# The raffle with a beta of its page. Neither `app` nor `track` alone singles out the stable page pods.
images:
  - name: ghcr.io/shop/page
    base: alpine
    programs: curl
    ports: 8080
    log: page is listening on port ${port}
    pages:
      /ready: {body: ok, is_health_check: true}
      "ko /*": {title: "자전거 경품 추첨", body: "<p>주문할 때마다 응모권을 드려요.</p>"}
      "/*": {title: "Raffle: win a bicycle!", body: "<p>Every order earns you a ticket.</p>"}
  - {name: ghcr.io/shop/tickets, ports: 9000}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: page, labels: {app: page}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: page}}
    template:
      metadata: {labels: {app: page, track: stable}}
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
      metadata: {labels: {app: tickets, track: stable}}
      spec:
        containers:
          - name: tickets
            image: ghcr.io/shop/tickets:1.0
            ports: [{containerPort: 9000}]
            resources: {requests: {cpu: 50m, memory: 64Mi}}
            readinessProbe: {httpGet: {path: /ready, port: 9000}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: tickets, labels: {app: tickets}}
  spec: {selector: {app: tickets}, ports: [{port: 80, targetPort: 9000}]}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: page-beta, labels: {app: page, track: beta}}
  spec:
    containers:
      - name: page
        image: ghcr.io/shop/page:1.0
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: 50m, memory: 64Mi}}
