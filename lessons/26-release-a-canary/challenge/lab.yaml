# The setup starts the traffic once the shop is up, so that only the learner's failed requests count.
load: {shop.local/: 0, shop.local/orders: 0, shop.local/cart: 0, shop.local/pay: 0}
manifests: |
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {name: public}
  spec: {gatewayClassName: nginx, listeners: [{name: http, protocol: HTTP, port: 80}]}
