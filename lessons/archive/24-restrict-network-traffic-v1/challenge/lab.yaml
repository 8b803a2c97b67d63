load: {shop.local/: 100, shop.local/orders: 0, shop.local/cart: 0, shop.local/pay: 0}
manifests: |
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: test, labels: {kubernetes.io/metadata.name: test}}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: tester, namespace: test, labels: {app: web}}
  spec:
    containers:
      - {name: tester, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}
