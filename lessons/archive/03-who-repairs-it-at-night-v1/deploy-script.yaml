# Three empty servers, and a script that starts two containers on each.
title: A deploy script
servers: [{name: server-a}, {name: server-b}, {name: server-c}]
server: {cpu: "2", memory: 2Gi}
files:
  deploy.sh: |
    docker -c server-a run -d --restart always --name web shop.local/web:1.4
    docker -c server-a run -d --restart always --name cart shop.local/cart:1.4
    docker -c server-b run -d --restart always --name pay shop.local/pay:1.4
    docker -c server-b run -d --restart always --name catalog shop.local/catalog
    docker -c server-c run -d --restart always --name web shop.local/web:1.4
    docker -c server-c run -d --restart always --name report shop.local/report:1.4
    echo "Started 6 containers."
# The images are cached, so that the script's output is short.
runs:
  - docker -c server-a pull shop.local/web:1.4
  - docker -c server-a pull shop.local/cart:1.4
  - docker -c server-b pull shop.local/pay:1.4
  - docker -c server-b pull shop.local/catalog
  - docker -c server-c pull shop.local/web:1.4
  - docker -c server-c pull shop.local/report:1.4
