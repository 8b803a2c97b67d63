title: A full server
servers: [{name: server-a}]
server: {cpu: "4", memory: 3Gi}
balancer: {shop.local/: 8080}
images:
  # The built-in `pay` is slow to start.
  - {name: shop.local/pay, extends: shop.local/catalog}
runs:
  - docker pull shop.local/catalog
