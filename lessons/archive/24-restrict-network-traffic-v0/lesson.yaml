# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 24
minutes: 15
picture: restrict-network-traffic
lab: {scenario: shop-v2, adds: ./shop.yaml, control_plane: 1}
earned: [pod, service, deployment, ingress, namespace, dns, networkpolicy, ingress-traffic, egress]
links:
  - concepts/overview/working-with-objects/namespaces
  - concepts/services-networking/network-policies

steps:
  - id: namespaces
    figures: [policies web from=test/tester]
    recall: {first: true, right: b, about: one-name-for-many/replaced/predict}
    say: {light: [namespace/default, namespace/test]}
    do: {terminal: kubectl get pods -n test, prints: '^(test +)?tester +1/1|^pod/tester$'}
    after: {light: [pod/tester]}

  - id: short-name
    figures: [policies web from=test/tester]
    do: {terminal: 'kubectl exec -n test tester -- curl -sS http://pay'}
    see: {right: a}
    after: {light: [namespace/test]}

  - id: full-name
    figures: [policies web from=test/tester to=pay later]
    predict:
      right: c
      outcomes:
        a: 'request("http://pay.default", "test/tester").code == 0'
        b: 'request("http://pay.default", "test/tester").code == 403'
        c: 'request("http://pay.default", "test/tester").code == 200'
    do: {terminal: 'kubectl exec -n test tester -- curl -sS http://pay.default'}
    after: {light: [pod/pay]}

  - id: close
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    say: {light: [pod/pay]}
    predict:
      right: b
      outcomes:
        a: 'answers("web") && request("http://pay.default", "test/tester").code == 0'
        b: '!answers("web") && request("http://pay.default", "test/tester").code == 0'
        c: 'request("http://pay.default", "test/tester").code == 200'
    do:
      control: editor close-pay.yaml
      line: "ingress: []"
      goal: 'failing("web") > 0 && request("http://pay.default", "test/tester").code == 0'
      near:
        changed: 'object("NetworkPolicy", "close-pay").exists && answers("web")'
      holds: 2s
      solution: [kubectl apply -f close-pay.yaml]
      also:
        - [kubectl create -f close-pay.yaml]
      half:
        changed: ["sed 's/app: pay/app: payments/' close-pay.yaml | kubectl apply -f -"]
    after: {light: [pod/pay]}

  - id: allow
    figures: ["policies web from=test/tester to=pay | browser http://shop.local/ plain"]
    predict:
      right: a
      outcomes:
        a: 'answers("web")'
        b: '!answers("web") && object("NetworkPolicy", "web-to-pay").exists'
        c: '!answers("web") && !object("NetworkPolicy", "web-to-pay").exists'
    do:
      control: editor web-to-pay.yaml
      line: ___
      goal: 'answers("web") && request("http://pay.default", "test/tester").code == 0'
      holds: 2s
      near:
        label: 'object("NetworkPolicy", "web-to-pay").exists && failing("web") > 0'
        open: 'answers("web") && request("http://pay.default", "test/tester").code == 200'
      solution: [kubectl apply -f web-to-pay-right.yaml]
      also:
        - ["kubectl patch networkpolicy close-pay --type=merge -p '{\"spec\":{\"ingress\":[{\"from\":[{\"podSelector\":{\"matchLabels\":{\"app\":\"web\"}}}]}]}}'"]
      half:
        label: ["sed s/___/pay/ web-to-pay.yaml | kubectl apply -f -"]
        open: [kubectl delete networkpolicy close-pay]
    after: {light: [policies]}

  - id: impostor
    figures: [policies web from=test/tester to=pay]
    do:
      control: terminal
      draft: kubectl label pod tester app=web --overwrite -n ___
      commands:
        - kubectl label pod tester app=web --overwrite -n default
        - kubectl label pod tester app=web --overwrite -n test
      goal: 'object("Pod", "test/tester").metadata.labels.app == "web"'
      holds: 2s
      slips:
        missing: 'kubectl label .*'
      solution: [kubectl label pod tester app=web --overwrite -n test]
      also:
        - ["kubectl patch pod tester -n test -p '{\"metadata\":{\"labels\":{\"app\":\"web\"}}}'"]
      half:
        missing: [kubectl label pod tester app=web --overwrite -n default]
    after: {light: [pod/tester]}

  - id: egress
    figures: ["policies web dns later | browser http://shop.local/ plain"]
    say: {light: [pod/web]}
    predict:
      right: c
      outcomes:
        a: 'answers("web")'
        b: '!answers("web") && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 0'
        c: '!answers("web") && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 200'
    do:
      control: editor web-out.yaml
      line: "egress:"
      goal: >-
        object("NetworkPolicy", "web-out").exists && failing("web") > 0
        && request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 200
      holds: 2s
      near:
        changed: >-
          object("NetworkPolicy", "web-out").exists
          && (answers("web") || request("http://" + object("Service", "pay").spec.clusterIP, "web").code == 0)
      values: {ip: 'object("Service", "pay").spec.clusterIP'}
      solution: [kubectl apply -f web-out.yaml]
      also:
        - [kubectl create -f web-out.yaml]
      half:
        changed: ["sed 's/app: pay/app: payments/' web-out.yaml | kubectl apply -f -"]
    after: {light: [dns]}

  - id: by-address
    figures: [policies web dns]
    do: {terminal: 'kubectl exec deploy/web -- curl -sS http://{egress.ip}'}
    after: {light: [pod/pay]}

  - id: dns
    figures: ["policies web dns | browser http://shop.local/ plain"]
    do:
      control: editor dns.yaml
      former_file: web-to-dns.yaml
      line: policyTypes
      goal: 'answers("web") && object("NetworkPolicy", "web-out").exists'
      holds: 2s
      near:
        namespace: 'object("NetworkPolicy", "web-to-dns").exists && request("http://pay", "web").code == 0'
        removed: '!object("NetworkPolicy", "web-out").exists'
      solution: [kubectl apply -f web-to-dns-right.yaml]
      also:
        - ["kubectl patch networkpolicy web-out --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/egress/-\",\"value\":{\"ports\":[{\"port\":53,\"protocol\":\"UDP\"}]}}]'"]
      half:
        namespace: ["sed s/___/default/ web-to-dns.yaml | kubectl apply -f -"]
        removed: [kubectl delete networkpolicy web-out]
    after: {light: [dns]}

  - id: told
    figures: [policies web dns from=test/tester to=pay]
    debrief: [full-name, close, allow, egress]
    rule: {about: told/rule}

  - id: storefront
    figures: ["policies web from=test/tester to=web | browser http://shop.local/ plain"]
    do:
      control: editor web-in.yaml
      line: "kubernetes.io/metadata.name"
      goal: 'answers("web") && request("http://web.default", "test/tester").code == 0'
      holds: 3s
      near:
        customers: 'object("NetworkPolicy", "web-in").exists && failing("web") > 0'
        open: 'object("NetworkPolicy", "web-in").exists && answers("web") && request("http://web.default", "test/tester").code == 200'
      solution: [kubectl apply -f web-in-right.yaml]
      also:
        - ["sed 's/name: default/name: edge/; s/kubernetes.io.metadata.name/role/' web-in.yaml | kubectl apply -f -", kubectl label namespace ingress-nginx role=edge]
      half:
        customers: [kubectl apply -f web-in.yaml]
        open: ["sed 's/kubernetes.io.metadata.name: default/{}/' web-in.yaml | kubectl apply -f -"]
    after: {light: [ingress]}
    simplified: {}
