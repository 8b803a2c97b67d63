# The raffle with the owner's broken rule, which own.yaml holds too.
# Without the annotation, kubectl apply would print a long warning.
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
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: page, labels: {app: page}}
  spec:
    replicas: 3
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
  apiVersion: v1
  kind: Service
  metadata: {name: page, labels: {app: page}}
  spec: {selector: {app: page}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: own
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"own","namespace":"default"}}
  spec:
    ingressClassName: nginx
    rules:
      - host: raffle.local
        http:
          paths:
            - {path: /page, pathType: Prefix, backend: {service: {name: page, port: {number: 8080}}}}
