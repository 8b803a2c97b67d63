# The proxies need 2.3 to 2.9 seconds to drop an endpoint, which is slow enough to watch, and they don't retry.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
settings: {records_shutdowns: true, endpoint_removal_delay: 2000}
load: {shop.local/: 60}
images:
  - name: shop.local/booking
    tags: "1.0"
    size: 10Mi
    base: alpine
    ports: 8080
    startup_time: 1s
    stop_time: 0s
    cleanup_time: 4s
    pages:
      /: {title: Booking, body: Welcome to the shop.}
      /ready: {body: ok, is_health_check: true}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: booking
  spec:
    replicas: 1
    selector:
      matchLabels: {app: booking}
    template:
      metadata:
        labels: {app: booking}
      spec:
        containers:
          - name: booking
            image: shop.local/booking:1.0
            resources:
              requests: {cpu: 500m}
            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: booking}
  spec: {selector: {app: booking}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
    annotations: {nginx.ingress.kubernetes.io/proxy-next-upstream: "off"}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: booking, port: {number: 80}}}}
