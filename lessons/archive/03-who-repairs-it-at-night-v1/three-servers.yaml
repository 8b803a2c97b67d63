# Three small Docker servers with no orchestrator. The shop runs on server-a.
title: Three servers
servers: [{name: server-a}, {name: server-b}, {name: server-c}]
server: {cpu: "2", memory: 1Gi}
balancer: {shop.local/: 8080}
load: {shop.local/: 120}
runs:
  - docker -c server-a run -d --name web -p 8080:8080 --restart always shop.local/web:1.4
