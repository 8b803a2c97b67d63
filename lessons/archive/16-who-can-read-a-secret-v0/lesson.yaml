# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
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

steps:
  - id: look
    figures: [secret db web, browser http://shop.local/orders compact]
    recall: {first: true, right: a, about: change-a-configmap/connect/do}
    say: {light: [secret/db]}
    do:
      terminal: kubectl get secret db -o yaml
      prints: 'Ymx1ZS10ZWFwb3QtNDI='
      values: {text: 'object("Secret", "db").data.password'}
    after: {}

  - id: decode
    figures: [secret db as=anyone web]
    say: {light: [secret/db]}
    predict:
      right: c
      # The text is the password in base64 exactly if the pods got that password from it.
      outcomes:
        a: 'object("Secret", "db").data.password != "Ymx1ZS10ZWFwb3QtNDI=" && env("web", "DB_PASSWORD") == "blue-teapot-42"'
        b: 'env("web", "DB_PASSWORD") != "blue-teapot-42"'
        c: 'object("Secret", "db").data.password == "Ymx1ZS10ZWFwb3QtNDI=" && env("web", "DB_PASSWORD") == "blue-teapot-42"'
    do:
      terminal: echo {look.text} | base64 -d
    after: {light: [secret/db]}

  - id: denied
    figures: [secret db as=mina later web]
    say: {light: [user]}
    do:
      terminal: kubectl get secret db --as mina
    after: {light: [user]}

  - id: write
    do:
      control: editor peek.yaml
      line: ___
      goal: 'file("peek.yaml").matches("(?m)^ {14}name: +[\"'']?db[\"'']? *$") && file("peek.yaml").matches("(?m)^ {14}key: password *$")'
      near:
        other: '!file("peek.yaml").contains("___")'
      solution: [sed -i 's/___/db/' peek.yaml]
      also:
        - [sed -i 's/___/"db"/' peek.yaml]
      half:
        other: [sed -i 's/___/password/' peek.yaml]

  - id: peek
    # The mark on the log would give away the answer, which the next step shows.
    explanations: never
    say: {light: [user]}
    predict:
      right: d
      decided: log
      outcomes:
        a: '!pod("peek").exists'
        b: 'pod("peek").exists && pod("peek").status != "Completed"'
        c: 'pod("peek").status == "Completed" && !log("peek").contains(env("web", "DB_PASSWORD"))'
        d: 'pod("peek").status == "Completed" && log("peek").contains(env("web", "DB_PASSWORD")) && can("mina", "get", "pods/log")'
    do:
      control: terminal
      draft: kubectl apply -f peek.yaml --as mina
      goal: 'pod("peek").exists'
      solution: [kubectl apply -f peek.yaml --as mina]
      also:
        - [kubectl create -f peek.yaml --as mina]
      half:
        stranger: [kubectl apply -f peek.yaml --as jun]
    run: {until: 'pod("peek").status == "Completed"', limit: 2m, speed: 2}

  - id: log
    do:
      terminal: kubectl logs peek --as mina
      prints: '^blue-teapot-42'
    after: {light: [pod/peek]}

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
      control: terminal
      goal: 'pod("sandbox/peek").exists'
      slips: {default: 'kubectl (?!.*sandbox).*mina'}
      solution: [kubectl apply -f peek.yaml -n sandbox --as mina]
      also:
        - [kubectl create -f peek.yaml --namespace sandbox --as mina]
      half:
        default: [kubectl apply -f peek.yaml --as mina]
    run: {for: 20s, speed: 4}
    after: {light: [pod/peek]}

  - id: create
    # A test password in a log is no leak.
    explanations: never
    figures: [secret db as=mina web sandbox/peek]
    do:
      control: terminal
      draft: kubectl create secret generic db --from-literal=password=test-only -n ___
      goal: 'object("Secret", "sandbox/db").data.password != ""'
      near:
        key: 'object("Secret", "sandbox/db").exists'
      slips: {namespace: 'kubectl create secret(?!.*sandbox)'}
      solution: [kubectl create secret generic db --from-literal=password=test-only -n sandbox]
      also:
        - [echo -n 1234 > password, kubectl -n sandbox create secret generic db --from-file=password]
      half:
        key: [kubectl create secret generic db --from-literal=pass=test-only -n sandbox]
        namespace: [kubectl create secret generic db --from-literal=password=test-only -n default]
    run: {until: 'pod("sandbox/peek").status == "Completed"', limit: 6m, speed: 8}

  - id: check
    explanations: never
    figures: [secret db as=mina web sandbox/peek]
    do:
      terminal: kubectl logs peek -n sandbox --as mina
    after: {light: [pod/peek]}
    debrief: [decode, peek, sandbox]
    rule: {about: log/after}

  - id: rotate
    figures: [secret db web, browser http://shop.local/orders compact]
    say: {light: [secret/db]}
    do:
      control: editor db.yaml
      line: ___
      goal: 'object("Secret", "db").data.password == "Z3JlZW4ta2V0dGxl"'
      near:
        other: 'object("Secret", "db").data.password != "Ymx1ZS10ZWFwb3QtNDI="'
      solution:
        - >-
          kubectl patch secret db -p '{"stringData":{"password":"green-kettle"}}'
      also:
        - [kubectl delete secret db, kubectl create secret generic db --from-literal=password=green-kettle]
      half:
        other:
          - >-
            kubectl patch secret db -p '{"stringData":{"password":"kettle"}}'
    run:
      acts:
        - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'green-kettle'"
      for: 2m
      speed: 20
    after: {light: [browser]}

  - id: recover
    figures: [secret db web, browser http://shop.local/orders compact]
    do:
      control: terminal
      speed: 4
      commands:
        - kubectl logs deploy/web --tail=2
        - kubectl rollout restart deploy/web
      goal: 'answers("shop.local/orders") && pods("web").all(p, p.ready && env(p.name, "DB_PASSWORD") != "blue-teapot-42")'
      near:
        database: 'pods("db").exists(p, p.age <= seconds()) && pods("web").all(p, p.age > seconds())'
      solution: [kubectl rollout restart deployment web]
      also:
        - [kubectl delete pods -l app=web]
      half:
        database: [kubectl delete pod db-0]
    after: {light: [browser]}
    simplified: {}
