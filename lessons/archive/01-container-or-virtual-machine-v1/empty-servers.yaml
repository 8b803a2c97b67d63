# The same two servers, empty except for one cached image.
title: Empty servers
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
images:
  # The built-in `pay` is slow to start, which would make its containers look slow.
  - {name: shop.local/pay, extends: shop.local/catalog, memory: 128Mi}
runs:
  - docker -c server-b pull shop.local/pay
