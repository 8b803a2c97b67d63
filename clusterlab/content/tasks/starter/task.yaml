# docs/task-files.md describes every key.
topic: deployment
level: easy
kind: build
minutes: 3
lesson: you-only-say-how-many
# Each attempt gets one value from each list. Write {app} to use it, here or in the text.
choices:
  app: [news, weather, sports]
  replicas: ["2", "3", "4"]
checks:
  running:
    points: 2
    expect: pods("{app}").filter(p, p.ready).size() == {replicas}
    values:
      count: pods("{app}").filter(p, p.ready).size()
  replaced:
    points: 2
    # Each check gets its own copy of the learner's cluster, so it can break things.
    do:
      - kubectl delete pods -l app={app}
    expect: pods("{app}").exists(p, p.ready)
    values:
      count: pods("{app}").filter(p, p.ready).size()
solution:
  - kubectl create deployment {app} --image=nginx:1.27 --replicas={replicas}
also:
  - - kubectl create deployment {app} --image=nginx:1.27
    - kubectl scale deployment {app} --replicas={replicas}
partial:
  one-replica:
    earns: [replaced]
    do:
      - kubectl create deployment {app} --image=nginx:1.27
