title: Two servers
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "2", memory: 1Gi}
balancer: {shop.local/: 8080}
load: {shop.local/: 40}
