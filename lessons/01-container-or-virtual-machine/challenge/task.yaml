topic: workloads
level: easy
kind: build
minutes: 3
lab: {scenario: ./server.yaml}
cases:
  - {first: pay, second: catalog, keep: vm-1, spare: vm-2}
  - {first: catalog, second: pay, keep: vm-2, spare: vm-1}
choices:
  copies: ["3", "4"]
setup:
  - add-vm server-a shop.local/{first}
  - add-vm server-a shop.local/{second}
shows: server("server-a").serving_vms == 2
healthy: [catalog]
checks:
  # Only the first failure is explained, and losing pay matters more than a missing copy.
  isolated:
    expect: server("server-a").vm_images.exists(i, i.contains("pay"))
    within: 40s
    near:
      shared: containers("").exists(c, c.running && c.image.contains("pay"))
  capacity:
    points: 1
    expect: >-
      (server("server-a").vm_images + containers("").filter(c, c.serves).map(c, c.image))
      .filter(i, i.contains("catalog")).size() >= {copies}
    within: 40s
    near:
      memory: server("server-a").free < 256
    values:
      count: >-
        (server("server-a").vm_images + containers("").filter(c, c.serves).map(c, c.image))
        .filter(i, i.contains("catalog")).size()
  unharmed:
    expect: server("server-a").oom_kills == 0
    within: 1s
result:
  measure: >-
    (server("server-a").vm_images + containers("").filter(c, c.serves).map(c, c.image))
    .filter(i, i.contains("catalog")).size()
  better: higher
solution:
  - remove-vm {spare}
  - &run docker -c server-a run -d shop.local/catalog
  - *run
  - *run
  - *run
also:
  - ["remove-vm {spare}", fill server-a shop.local/catalog]
partial:
  no-room:
    earns: []
    do: [*run, *run, *run]
  removed-after-the-kill:
    earns: []
    do: [*run, wait 5s, "remove-vm {spare}", *run, *run, *run]
  another-vm:
    earns: []
    do: ["remove-vm {spare}", add-vm server-a shop.local/catalog]
    says: {capacity: memory}
  pay-in-a-container:
    earns: []
    do: ["remove-vm {keep}", docker run -d shop.local/pay, *run, *run, *run]
    says: {isolated: shared}
