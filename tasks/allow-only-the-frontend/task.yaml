topic: networking
level: medium
kind: build
minutes: 8
lesson: restrict-network-traffic
choices:
  ns: [banking, lending, savings, insurance]
  app: [accounts, balances, quotes, claims]
  key: [role, tier, component]
  port: ["8080", "3000", "5000"]
setup:
  - kubectl apply -f setup.yaml
healthy: ["{ns}/{app}"]
may_break:
  closed {app}: The task restricts who may call it.
checks:
  pods:
    points: 2
    do:
      - kubectl -n {ns} delete pods -l app={app}
      - kubectl apply -f visitors.yaml
      # A policy may also admit labels that no pod has yet.
      - >-
        n=0; for labels in $(kubectl -n {ns} get networkpolicies -o json | jq -r
        '.items[].spec.ingress[]?.from[]?.podSelector.matchLabels // empty | to_entries | map(.key + "=" + .value) | join(",")');
        do n=$((n + 1)); echo ,$labels, | grep -qE ',({key}=frontend|app={app}),'
        || kubectl -n {ns} run guest-$n --image=nginx:1.27 --labels=$labels; done
      - kubectl -n {ns} wait pods --all --for=condition=Ready
      - kubectl wait pods -A -l {key} --for=condition=Ready
    expect: >-
      request("http://{app}", "{ns}/new-frontend").code == 200
      && request("http://{app}", "{ns}/neighbor").code == 0
      && request("http://{app}:9090", "{ns}/neighbor").code == 0
      && objects("Pod", "{key}!=frontend,app!={app}", "{ns}").all(p, request("http://{app}", "{ns}/" + p.metadata.name).code == 0)
    within: 15s
    holds: 5s
    near:
      blocked: request("http://{app}", "{ns}/new-frontend").code != 200
      open: "true"
  namespaces:
    points: 2
    do:
      - kubectl -n {ns} delete pods -l app={app}
      - kubectl apply -f visitors.yaml
      - kubectl wait pods -A -l {key} --for=condition=Ready
    expect: >-
      request("http://{app}", "{ns}/new-frontend").code == 200
      && ["staging", "elsewhere"].all(n, request("http://{app}.{ns}", n + "/new-frontend").code == 0)
      && objects("Pod", "", "").all(p, p.metadata["namespace"] == "{ns}" || has(p.spec.hostNetwork)
      || request("http://" + object("Service", "{ns}/{app}").spec.clusterIP, p.metadata["namespace"] + "/" + p.metadata.name).code == 0)
    within: 15s
    holds: 5s
    near:
      blocked: request("http://{app}", "{ns}/new-frontend").code != 200
      open: "true"
  admin:
    points: 2
    do:
      - kubectl -n {ns} delete pods -l app={app}
      - kubectl apply -f visitors.yaml
      - kubectl wait pods -A -l {key} --for=condition=Ready
    expect: >-
      request("http://{app}", "{ns}/new-frontend").code == 200
      && request("http://{app}:9090", "{ns}/new-frontend").code == 0
    within: 15s
    holds: 5s
    near:
      blocked: request("http://{app}", "{ns}/new-frontend").code != 200
      open: "true"
  other-traffic:
    do:
      - kubectl apply -f visitors.yaml
      - kubectl -n {ns} expose pod neighbor --port=80
      - kubectl -n {ns} run outgoing --image=nginx:1.27 --labels=app={app}
    expect: >-
      ["{ns}/new-frontend", "{ns}/outgoing", "staging/new-frontend"].all(sender,
      request("http://neighbor.{ns}", sender).code == 200)
      && request("https://example.com", "{ns}/outgoing").code == 200
    within: 30s
    near:
      internet: request("https://example.com", "{ns}/outgoing").code != 200
      blocked: "true"
  app:
    unchanged:
      - object("Deployment", "{ns}/{app}").spec
      - object("Service", "{ns}/{app}").spec
    near:
      changed: "true"
solution:
  - kubectl -n {ns} describe service {app}
  - |
    kubectl apply -f - <<EOF
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: {app}-from-frontend
      namespace: {ns}
    spec:
      podSelector:
        matchLabels:
          app: {app}
      policyTypes: [Ingress]
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  {key}: frontend
          ports:
            - port: {port}
    EOF
  - kubectl -n {ns} exec frontend -- curl -s -m 2 {app}
  - kubectl -n {ns} exec reports -- curl -s -m 2 {app}
also:
  - - |
      kubectl -n {ns} apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny}
      spec:
        podSelector: {matchLabels: {app: {app}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: allow}
      spec:
        podSelector: {matchLabels: {app: {app}}}
        ingress:
          - ports: [{port: api}]
            from:
              - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {ns}}}
                podSelector: {matchExpressions: [{key: {key}, operator: In, values: [frontend]}]}
      EOF
partial:
  a-label-that-no-pod-has-yet:
    earns: [namespaces, admin]
    says: {pods: open}
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: callers}
        spec:
          podSelector: {matchLabels: {app: {app}}}
          ingress:
            - from: [podSelector: {matchLabels: {{key}: frontend}}, podSelector: {matchLabels: {app: monitoring}}]
              ports: [port: {port}]
        EOF
  every-port-and-namespace:
    earns: [pods]
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow}
        spec:
          podSelector: {matchLabels: {app: {app}}}
          ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {{key}: frontend}}}]}]
        EOF
  service-port:
    earns: []
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow}
        spec:
          podSelector: {matchLabels: {app: {app}}}
          ingress: [{from: [{podSelector: {matchLabels: {{key}: frontend}}}], ports: [{port: 80}]}]
        EOF
  whole-namespace:
    earns: []
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow}
        spec:
          podSelector: {}
          ingress: [{from: [{podSelector: {matchLabels: {{key}: frontend}}}], ports: [{port: {port}}]}]
        EOF
  no-internet:
    earns: []
    do:
      - |
        kubectl -n {ns} apply -f - <<EOF
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow}
        spec:
          podSelector: {matchLabels: {app: {app}}}
          ingress: [{from: [{podSelector: {matchLabels: {{key}: frontend}}}], ports: [{port: {port}}]}]
          egress: [{to: [{namespaceSelector: {}}]}]
        EOF
