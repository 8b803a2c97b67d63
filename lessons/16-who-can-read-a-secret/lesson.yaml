# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 16
minutes: 14
picture: who-can-read-a-secret
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
figures: [secret db as=mina web peek]
earned: [secret, base64, encryption-at-rest]
links:
  - concepts/configuration/secret
  - concepts/security/secrets-good-practices
  - tasks/administer-cluster/encrypt-data
controls:
  read:
    kind: button
    run: [kubectl get secret db --as mina]
  enter:
    kind: button
    run: [kubectl exec deploy/web --as mina -- printenv DB_PASSWORD]
  start:
    kind: button
    run: [kubectl apply -f peek.yaml --as mina]
  pods:
    kind: switch
    value: can("mina", "create", "pods")
    runs:
      "on":
        - >-
          kubectl patch role developer --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list","create"]}]'
      "off":
        - &no-pods >-
          kubectl patch role developer --type=json -p '[{"op":"replace","path":"/rules/0/verbs","value":["get","list"]}]'
  logs:
    kind: switch
    value: can("mina", "get", "pods/log")
    runs:
      "on":
        - &logs >-
          kubectl patch role developer --type=json
          -p '[{"op":"add","path":"/rules/1","value":{"apiGroups":[""],"resources":["pods/log"],"verbs":["get"]}}]'
      "off":
        - &no-logs >-
          kubectl patch role developer --type=json -p '[{"op":"remove","path":"/rules/1"}]'

steps:
  - id: audit
    figures: [secret db as=mina later web peek]
    # The leak is only marked once the learner has read the log.
    explanations: never
    controls: [read, enter, start]
    do:
      terminal: kubectl apply -f peek.yaml --as mina
      prints: &created '^pod/peek (created|configured|unchanged)$'
      slips: {forbidden: 'kubectl (get secret|exec).*mina'}
    run: {until: 'pod("peek").status == "Completed"', limit: 2m, speed: 4}

  - id: log
    figures: [secret db as=mina later web peek]
    do:
      terminal: kubectl logs peek --as mina
      prints: '^blue-teapot-42'
      slips: {administrator: 'kubectl logs (?!.*--as\b)(pods?/)?peek\b'}
      progress: [administrator]
    after: {light: [user]}

  - id: lock
    explanations: never
    controls: [pods, logs]
    do:
      goal: '!can("mina", "create", "pods") && can("mina", "get", "pods/log")'
      holds: 1s
      near:
        hidden: 'can("mina", "create", "pods") && !can("mina", "get", "pods/log")'
        both: '!can("mina", "create", "pods") && !can("mina", "get", "pods/log")'
      progress: [both]
      solution: [*no-pods]
      also:
        - [*no-logs, *no-pods, *logs]
      half:
        hidden: [*no-logs]
        both: [*no-logs, *no-pods]
    after: {light: [user]}

  - id: look
    start: first
    figures: [secret db web, browser http://shop.local/orders compact]
    recall: {first: true, right: a, about: change-a-configmap/connect/do}
    do:
      terminal: kubectl get secret db -o yaml
      prints: 'Ymx1ZS10ZWFwb3QtNDI='
      values: {text: 'object("Secret", "db").data.password'}

  - id: decode
    figures: [secret db as=anyone web]
    predict:
      right: c
      # The text is the password in base64 exactly if the pods got that password from it.
      outcomes:
        a: 'object("Secret", "db").data.password != "Ymx1ZS10ZWFwb3QtNDI=" && env("web", "DB_PASSWORD") == "blue-teapot-42"'
        b: 'env("web", "DB_PASSWORD") != "blue-teapot-42"'
        c: 'object("Secret", "db").data.password == "Ymx1ZS10ZWFwb3QtNDI=" && env("web", "DB_PASSWORD") == "blue-teapot-42"'
    do:
      terminal: echo Ymx1ZS10ZWFwb3QtNDI= | base64 -d
    after: {light: [secret/db]}

  - id: sandbox
    start: new
    lab: {scenario: shop-v2, adds: ./lab-sandbox.yaml, control_plane: 1}
    figures: [secret db as=mina web sandbox/peek]
    say: {light: [user]}
    predict:
      right: b
      outcomes:
        a: 'pod("sandbox/peek").status == "Completed" && log("sandbox/peek").contains(env("web", "DB_PASSWORD"))'
        b: 'pod("sandbox/peek").status == "CreateContainerConfigError"'
        c: 'pod("sandbox/peek").status == "Completed" && !log("sandbox/peek").contains(env("web", "DB_PASSWORD"))'
    do:
      terminal: kubectl apply -f peek.yaml -n sandbox --as mina
      prints: *created
      slips: {default: 'kubectl (?!.*sandbox)(?=.*(apply|create) ).*mina', file: 'cat peek\.yaml$'}
      progress: [file]
    run: {for: 20s, speed: 4}
    after: {light: [pod/peek]}

  - id: create
    # A test password in a log is no leak.
    explanations: never
    figures: [secret db as=mina web sandbox/peek]
    do:
      control: terminal
      draft: kubectl create secret generic db --from-literal=password=test-only -n ___
      goal: '!(object("Secret", "sandbox/db").data.password in ["", object("Secret", "db").data.password])'
      near:
        real: 'object("Secret", "sandbox/db").data.password == object("Secret", "db").data.password'
        key: 'object("Secret", "sandbox/db").exists'
      slips: {namespace: 'kubectl create secret(?!.*sandbox)'}
      solution: [kubectl create secret generic db --from-literal=password=test-only -n sandbox]
      also:
        - [echo -n 1234 > password, kubectl -n sandbox create secret generic db --from-file=password]
      half:
        real: [kubectl create secret generic db --from-literal=password=blue-teapot-42 -n sandbox]
        key: [kubectl create secret generic db --from-literal=pass=test-only -n sandbox]
        namespace: [kubectl create secret generic db --from-literal=password=test-only -n default]
    run: {until: 'pod("sandbox/peek").status == "Completed"', limit: 6m, speed: 8}
    after: {light: [pod/peek]}

  - id: stuck
    figures: [startup bill]
    do:
      control: terminal
      speed: 4
      goal: 'env("sandbox/bill", "CARD_API") != ""'
      holds: 2s
      near:
        key: 'object("Secret", "sandbox/payments").exists && !(has(object("Secret", "sandbox/payments").data) && has(object("Secret", "sandbox/payments").data.token))'
        namespace: '!object("Secret", "sandbox/payments").exists && object("Secret", "payments").exists'
        name: '!object("Secret", "sandbox/payments").exists && objects("Secret", "", "sandbox").size() > 1'
      solution: [kubectl create secret generic payments --from-literal=token=test-only -n sandbox]
      also:
        - [kubectl describe pod bill -n sandbox, echo -n 1234 > token, kubectl -n sandbox create secret generic payments --from-file=token]
      half:
        key: [kubectl create secret generic payments --from-literal=CARD_API=test-only -n sandbox]
        namespace: [kubectl create secret generic payments --from-literal=token=test-only]
        name: [kubectl create secret generic token --from-literal=token=test-only -n sandbox]
    after: {}

  - id: recap
    explanations: never
    figures: [secret db as=mina web sandbox/peek]
    do:
      terminal: >-
        kubectl patch secret db -p '{"stringData":{"password":"red-kettle-7"}}'
    after: {light: [pod/web]}
    rule: {about: sandbox/say}

  - id: your-turn
    figures: [secret db web, traffic plain web]
    challenge:
      speed: 4
      hints_done:
        - 'env("web", "DB_PASSWORD") == "{password}"'
    simplified: {}
