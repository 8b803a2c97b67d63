# Two identical servers run five copies of one app: one in virtual machines, the other in containers.
title: Containers and virtual machines
servers: [{name: server-a}, {name: server-b}]
server: {cpu: "4", memory: 8Gi}
vms:
  server-a:
    - shop.local/catalog
    - shop.local/catalog
    - shop.local/catalog
    - shop.local/catalog
    - shop.local/catalog
balancer: {shop.local/: 8080}
runs:
  - docker -c server-b run -d --name catalog-1 shop.local/catalog
  - docker -c server-b run -d --name catalog-2 shop.local/catalog
  - docker -c server-b run -d --name catalog-3 shop.local/catalog
  - docker -c server-b run -d --name catalog-4 shop.local/catalog
  - docker -c server-b run -d --name catalog-5 shop.local/catalog
