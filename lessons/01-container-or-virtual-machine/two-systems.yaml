# A server whose two containers come from other Linux distributions than its own.
title: Alpine and Ubuntu containers
servers: [{name: server-b}]
server: {cpu: "4", memory: 8Gi}
runs:
  - docker run -d --name alpine alpine sleep infinity
  - docker run -d --name ubuntu ubuntu sleep infinity
