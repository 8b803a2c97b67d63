# One pod without a Deployment serves all the customers.
empty: true
manifests: |
  # The picture draws a pod as wide as its request, and the learner's manifests set none.
  apiVersion: v1
  kind: LimitRange
  metadata: {name: defaults}
  spec: {limits: [{type: Container, defaultRequest: {cpu: 400m}}]}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: {app}-demo, labels: {app: {app}}}
  spec:
    containers: [{name: {app}, image: "shop.local/{app}:1.0"}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}}
  spec: {selector: {app: {app}}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths: [{path: /, pathType: Prefix, backend: {service: {name: {app}, port: {number: 80}}}}]
