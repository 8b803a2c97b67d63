topic: networking
level: easy
kind: build
minutes: 5
lesson: one-name-for-many
choices:
  ns: [depot, logistics, freight, dispatch]
  app: [tracking, parcels, stock, pickups]
  target: ["8080", "3000", "5678"]
  nodeport: ["30180", "30420", "31500", "32100"]
  replicas: ["2", "3"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
may_break:
  exposed {app}-public: The task creates this Service.
checks:
  inside:
    points: 2
    do:
      - kubectl -n {ns} delete pod visitor --ignore-not-found
      - kubectl apply -f visitor.yaml
      - kubectl -n {ns} rollout restart deployment/{app}
      - kubectl -n {ns} rollout status deployment/{app}
      - kubectl -n {ns} wait pod/visitor --for=condition=Ready
    expect: >-
      service("{ns}/{app}").type == "ClusterIP" && service("{ns}/{app}").endpoints == {replicas}
      && request("http://{app}", "{ns}/visitor").pod.startsWith("{app}-")
    within: 30s
    holds: 5s
    near:
      missing: '!service("{ns}/{app}").exists'
      selector: service("{ns}/{app}").endpoints != {replicas}
    values:
      kind: service("{ns}/{app}").type
      count: service("{ns}/{app}").endpoints
      code: request("http://{app}", "{ns}/visitor").code
  outside:
    points: 2
    do:
      - kubectl -n {ns} delete pod visitor --ignore-not-found
      - kubectl apply -f visitor.yaml
      - kubectl -n {ns} rollout restart deployment/{app}
      - kubectl -n {ns} rollout status deployment/{app}
      - kubectl -n {ns} wait pod/visitor --for=condition=Ready
    expect: >-
      service("{ns}/{app}-public").type == "NodePort" && service("{ns}/{app}-public").endpoints == {replicas}
      && object("Service", "{ns}/{app}-public").spec.ports.exists(p, p.nodePort == {nodeport})
      && ["21", "22", "23", "24"].all(n, request("http://10.0.0." + n + ":{nodeport}").pod.startsWith("{app}-"))
    within: 30s
    holds: 5s
    near:
      missing: '!service("{ns}/{app}-public").exists'
      selector: service("{ns}/{app}-public").endpoints != {replicas}
    values:
      kind: service("{ns}/{app}-public").type
      count: service("{ns}/{app}-public").endpoints
      ports: object("Service", "{ns}/{app}-public").spec.ports.map(p, p.nodePort)
      codes: '["21", "22", "23", "24"].map(n, request("http://10.0.0." + n + ":{nodeport}").code)'
  deployment:
    unchanged:
      - object("Deployment", "{ns}/{app}").spec
    near:
      changed: "true"
solution:
  - kubectl -n {ns} describe deployment {app}
  - kubectl -n {ns} expose deployment {app} --port=80 --target-port={target}
  - kubectl -n {ns} expose deployment {app} --name={app}-public --type=NodePort --port=80 --target-port={target}
  - >-
    kubectl -n {ns} patch service {app}-public
    -p '{"spec":{"ports":[{"port":80,"nodePort":{nodeport}}]}}'
  - wait 5s
  - kubectl -n {ns} exec client -- curl -s {app}
  - curl -s 10.0.0.21:{nodeport}
also:
  - - kubectl -n {ns} create service clusterip {app} --tcp=80:http
    - kubectl -n {ns} create service nodeport {app}-public --tcp={target}:{target} --node-port={nodeport}
    - kubectl -n {ns} set selector service {app} component={app},team={ns}
    - kubectl -n {ns} set selector service {app}-public component={app}
partial:
  random-node-port:
    earns: [inside]
    do:
      - kubectl -n {ns} expose deployment {app} --port=80 --target-port={target}
      - kubectl -n {ns} expose deployment {app} --name={app}-public --type=NodePort
  whole-team:
    earns: []
    do:
      - kubectl -n {ns} expose deployment {app} --port=80 --target-port={target} --selector=team={ns}
  relabeled-pods:
    earns: []
    do:
      - kubectl -n {ns} create service clusterip {app} --tcp=80:{target}
      - kubectl -n {ns} label pods -l component={app} app={app}
  whole-team-without-client:
    earns: []
    do:
      - kubectl -n {ns} delete pod client
      - kubectl -n {ns} expose deployment {app} --port=80 --target-port=http --selector=team={ns}
  one-revision:
    earns: []
    do:
      - kubectl -n {ns} expose $(kubectl -n {ns} get replicasets -o name) --name={app} --port=80 --target-port={target}
