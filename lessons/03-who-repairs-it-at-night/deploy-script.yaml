# Three empty servers, and a script that starts two containers on each.
title: A deploy script
servers: [{name: server-a}, {name: server-b}, {name: server-c}]
server: {cpu: "2", memory: 2Gi}
files:
  deploy.sh: |
    docker -c server-a run -q -d --restart always --name web shop.local/web:1.4
    docker -c server-a run -q -d --restart always --name cart shop.local/cart:1.4
    docker -c server-b run -q -d --restart always --name pay shop.local/pay:1.4
    docker -c server-b run -q -d --restart always --name catalog shop.local/catalog
    docker -c server-c run -q -d --restart always --name web shop.local/web:1.4
    docker -c server-c run -q -d --restart always --name report shop.local/report:1.4
    echo "Started 6 containers."
