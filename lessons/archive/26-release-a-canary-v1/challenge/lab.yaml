load: {shop.local/: 100, shop.local/orders: 0, shop.local/cart: 0, shop.local/pay: 0}
manifests: |
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {name: public}
  spec: {gatewayClassName: nginx, listeners: [{name: http, protocol: HTTP, port: 80}]}
