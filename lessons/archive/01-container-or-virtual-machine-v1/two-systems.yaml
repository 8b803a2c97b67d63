# One server with virtual machines, and one with containers.
title: Shared and separate kernels
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
vms:
  server-a: [shop.local/web, shop.local/pay]
runs:
  - docker -c server-b run -d --name web nginx:alpine
  - docker -c server-b run -d --name pay shop.local/pay
  - docker -c server-b pull alpine
