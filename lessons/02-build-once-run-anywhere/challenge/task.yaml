topic: workloads
level: easy
kind: build
minutes: 5
lab: {scenario: ./servers.yaml}
choices:
  library: [requests, redis]
  dish: [noodles, curry, pizza]
  tag: ["2", "3"]
files: [Dockerfile]
setup:
  - sed -i -e '1i import {library}' -e 's/soup/{dish}/' menu.py
healthy: [server/menu]
checks:
  published:
    points: 1
    do:
      - docker -c server run -d --pull always --name trial-run shop.local/menu:{tag}
      - wait 5s
    expect: container("trial-run").answer.contains("{dish}")
    within: 1s
    near:
      missing: '!container("trial-run").exists'
      crashes: '!container("trial-run").running'
  live:
    points: 1
    expect: answers("shop.local/") && containers("server").exists(c, 8080 in c.ports && c.answer.contains("{dish}"))
    within: 5s
    near:
      old: containers("server").exists(c, 8080 in c.ports && c.answer.contains("soup") && !c.answer.contains("{dish}"))
      stale: >-
        image("server/shop.local/menu:{tag}").exists && image("laptop/shop.local/menu:{tag}").exists
        && image("server/shop.local/menu:{tag}").id != image("laptop/shop.local/menu:{tag}").id
result:
  measure: containers("server").filter(c, c.answer.contains("{dish}")).map(c, c.requests * 60)
  better: higher
solution:
  - &install sed -i 's/install flask/install flask {library}/' Dockerfile
  - &build docker build -t shop.local/menu:{tag} .
  - &push docker push shop.local/menu:{tag}
  - &remove docker -c server rm -f menu
  - &run docker -c server run -d --name menu -p 8080:8080 shop.local/menu:{tag}
also:
  - - echo 'RUN pip install {library}' >> Dockerfile
    - *build
    - *push
    - docker -c server stop menu
    - docker -c server run -d -p 8080:8080 shop.local/menu:{tag}
partial:
  no-library:
    earns: []
    do: [*build, *push, *remove, *run]
    says: {published: crashes}
  only-a-restart:
    earns: [published]
    do: [*install, *build, *push, docker -c server restart menu]
    says: {live: old}
  no-second-pull:
    earns: [published]
    do: [*build, *push, *remove, *run, *install, *build, *push, *remove, *run]
    says: {live: stale}
