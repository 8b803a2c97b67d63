# The same two servers, empty except for one cached image.
title: Empty servers
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
balancer: {shop.local/: 8080}
runs:
  - docker -c server-b pull shop.local/pay
