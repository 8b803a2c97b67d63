topic: cluster
level: easy
kind: build
minutes: 4
lab: {scenario: ./servers.yaml}
cases:
  - {home: server-a, spare: server-b, image: "shop.local/web:1.3", other: "shop.local/web:1.4"}
  - {home: server-b, spare: server-a, image: "shop.local/web:1.3", other: "shop.local/web:1.4"}
  - {home: server-a, spare: server-b, image: "shop.local/web:1.4", other: "shop.local/web:1.3"}
  - {home: server-b, spare: server-a, image: "shop.local/web:1.4", other: "shop.local/web:1.3"}
setup:
  - docker -c {home} run -d --name web -p 8080:8080 {image}
shows: answers("shop.local/")
healthy: [web]
checks:
  outage:
    points: 1
    do: ["power-off {home}", wait 15s]
    expect: answers("shop.local/")
    within: 1s
    near:
      unreachable: containers("{spare}").exists(c, c.running) && !answers("shop.local/")
  other-outage:
    do: ["power-off {spare}", wait 15s]
    expect: answers("shop.local/")
    within: 1s
  blackout:
    points: 1
    do: [power-off server-a, power-off server-b, wait 5s, power-on server-a, power-on server-b]
    expect: machines("server").all(m, containers(m.name).exists(c, c.serves && c.requests > 0))
    within: 90s
    near:
      stopped: containers("").exists(c, c.status == "exited" && server(c.server).containers == 0)
    values:
      idle: machines("server").map(m, m.name).filter(n, !containers(n).exists(c, c.requests > 0))
  version:
    expect: containers("").all(c, !c.running || c.image == "{image}")
    within: 1s
    values:
      running: containers("").filter(c, c.running && c.image != "{image}").map(c, c.image)
result:
  do: [power-off server-a, power-off server-b, wait 5s, power-on server-a, power-on server-b, wait 595s]
  measure: failed("shop.local/")
solution:
  - &second docker -c {spare} run -d --name web -p 8080:8080 --restart always {image}
  - &remove docker -c {home} rm -f web
  - &first docker -c {home} run -d --name web -p 8080:8080 --restart always {image}
also:
  - - docker -c {spare} run -d -p 8080:8080 --restart unless-stopped {image}
    - docker -c {home} stop web
    - docker -c {home} run -d -p 8080:8080 --restart unless-stopped {image}
partial:
  only-a-restart-policy:
    earns: []
    do: [*remove, *first]
  only-a-second-copy:
    earns: [outage]
    do: [*second]
    says: {blackout: stopped}
  mixed-versions:
    earns: []
    do: ["docker -c {spare} run -d -p 8080:8080 --restart always {other}", *remove, *first]
    says: {version: found}
  no-port:
    earns: []
    do: ["docker -c {spare} run -d --restart always {image}"]
    says: {outage: unreachable}
