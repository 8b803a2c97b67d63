# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 13
minutes: 15
picture: apply-a-manifest
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
figures: [manifest web.yaml, traffic plain web]
earned: [manifest, drift, kustomize]
links:
  - tasks/manage-kubernetes-objects/declarative-config
  - tasks/manage-kubernetes-objects/kustomization
controls:
  apply:
    kind: button
    run: [kubectl apply -f web.yaml]
  cluster:
    kind: slider
    options: [1, 2, 3, 4]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]

steps:
  - id: shop
    figures: [browser http://shop.local/ compact, workers]
    recall: {first: true, right: c, about: you-only-say-how-many/whack/do}
    say: {light: [browser]}
    do:
      terminal: kubectl get pods
    after: {light: [pod/cart, pod/pay, pod/db]}

  - id: read
    figures: [manifest web.yaml]
    say: {light: [file]}
    do:
      terminal: head -n 5 web.yaml
    after: {light: [file]}

  - id: apply
    figures: [manifest web.yaml, browser http://shop.local/ plain]
    do:
      control: terminal
      draft: kubectl apply -f web.yaml
      goal: 'deployment("web").exists && service("web").exists && has(object("Deployment", "web").metadata.annotations)'
      solution: [kubectl apply -f web.yaml]
      also:
        - [cat web.yaml | kubectl apply -f -]
      half:
        dry-run: [kubectl apply -f web.yaml --dry-run=client]
    run: {until: 'answers("shop.local/")', limit: 2m, speed: 4}
    after: {light: [browser]}

  - id: again
    figures: [manifest web.yaml, browser http://shop.local/ compact]
    predict:
      right: b
      outcomes:
        a: 'pods("web").size() > 1'
        b: 'pods("web").size() == 1 && pods("web")[0].age > seconds("again")'
        c: 'pods("web").size() == 1 && pods("web")[0].age <= seconds("again")'
    do:
      terminal: kubectl apply -f web.yaml
    run: {for: 10s, speed: 4}
    after: {light: [deployment/web]}

  - id: edit
    say: {light: [file]}
    do:
      control: editor web.yaml
      line: "# Add the number"
      goal: 'file("web.yaml").matches("(?m)^  replicas: +2 *(#.*)?$")'
      near:
        indent: 'file("web.yaml").matches("(?m)^( ?|   +|.*#.*)replicas:")'
        other: 'file("web.yaml").contains("replica")'
      solution: ["sed -i 's/# Add the number.*/replicas: 2/' web.yaml"]
      also:
        - ["sed -i 's/# Add the number.*/replicas: 2 # for the weekend/' web.yaml"]
      half:
        indent: ["sed -i 's/  # Add the number.*/replicas: 2/' web.yaml"]
        other: ["sed -i 's/# Add the number.*/replica: 2/' web.yaml"]
    run:
      acts: [load 40/s http://shop.local/]
      for: 30s
      speed: 8
    after: {light: [deployment/web]}

  - id: update
    do:
      control: terminal
      speed: 4
      commands: [kubectl diff -f web.yaml, kubectl apply -f web.yaml]
      goal: 'deployment("web").replicas == 2 && deployment("web").ready == 2 && answers("shop.local/")'
      holds: 2s
      near:
        other: 'deployment("web").replicas > 2'
      solution: [kubectl apply -f web.yaml]
      also:
        - [kubectl diff -f web.yaml, kubectl apply -f ./web.yaml]
      half:
        other: [kubectl scale deployment web --replicas=3]
    after: {light: [deployment/web]}

  - id: drift
    controls: [cluster]
    say: {light: [deployment/web]}
    predict:
      right: c
      outcomes:
        a: 'deployment("web").replicas == 2'
        b: 'file("web.yaml").matches("replicas: +4")'
        c: 'deployment("web").replicas == 4 && !file("web.yaml").matches("replicas: +4")'
    do:
      speed: 4
      goal: 'deployment("web").replicas == 4 && deployment("web").ready == 4'
      near:
        other: '!(deployment("web").replicas in [2, 4])'
      solution: [kubectl scale deployment web --replicas=4]
      also:
        - [kubectl scale --replicas 4 deploy/web]
      half:
        other: [kubectl scale deployment web --replicas=3]
    run:
      acts: [load 80/s http://shop.local/]
      for: 15m
      speed: 100
    after: {light: [deployment/web]}

  - id: reapply
    say: {light: [file]}
    predict:
      right: a
      outcomes:
        a: 'deployment("web").replicas == 2'
        b: 'deployment("web").replicas == 4'
        c: 'deployment("web").replicas == 6'
    do:
      control: terminal
      goal: 'deployment("web").replicas == 2'
      solution: [kubectl apply -f web.yaml]
      also:
        - [cat web.yaml | kubectl apply -f -]
      half:
        preview: [kubectl diff -f web.yaml]
    run: {for: 15s, speed: 4}
    after: {light: [deployment/web]}

  - id: keep
    controls: [apply]
    do:
      control: editor web.yaml
      line: "  replicas:"
      speed: 4
      goal: 'deployment("web").replicas == 4 && deployment("web").ready == 4 && file("web.yaml").matches("(?m)^  replicas: +4 *(#.*)?$")'
      holds: 4s
      near:
        not-saved: 'deployment("web").replicas == 4 && !file("web.yaml").matches("replicas: +4")'
        not-applied: 'deployment("web").replicas != 4 && file("web.yaml").matches("replicas: +4")'
        other: '!file("web.yaml").matches("(?m)^  replicas: +[24] *(#.*)?$")'
      solution:
        - "sed -i 's/replicas: .*/replicas: 4/' web.yaml"
        - kubectl apply -f web.yaml
      also:
        - ["sed -i 's/replicas: .*/replicas: 4/' web.yaml", kubectl scale deployment web --replicas=4]
      half:
        not-saved: [kubectl scale deployment web --replicas=4]
        not-applied: ["sed -i 's/replicas: .*/replicas: 4/' web.yaml"]
        other: ["sed -i 's/replicas: .*/replicas: 3/' web.yaml"]
    after: {light: [file]}

  - id: remove
    figures: [manifest web.yaml, browser http://shop.local/ compact]
    say: {light: [service/web]}
    predict:
      right: b
      outcomes:
        a: '!service("web").exists'
        b: 'service("web").endpoints > 0'
        c: 'service("web").exists && service("web").endpoints == 0'
    run:
      asks: true
      acts:
        - sed -i '/^---/,$d' web.yaml
        - kubectl apply -f web.yaml
      for: 1m
      speed: 12
    after: {light: [service/web]}
    debrief: [again, drift, reapply, remove]
    rule: {about: drift/after}

  - id: overlay
    figures: [manifest base production staging]
    say: {light: [base]}
    do:
      control: editor staging/kustomization.yaml
      line: ___
      goal: 'file("staging/kustomization.yaml").matches("newTag: +[\"'']2[.]1[\"'']")'
      near:
        quotes: 'file("staging/kustomization.yaml").matches("newTag: +2[.]1")'
        other: '!file("staging/kustomization.yaml").contains("___")'
      solution: [sed -i 's/___/2.1/' staging/kustomization.yaml]
      also:
        - [sed -i "s/\"___\"/'2.1'/" staging/kustomization.yaml]
      half:
        quotes: [sed -i 's/"___"/2.1/' staging/kustomization.yaml]
        other: [sed -i 's/___/2.0/' staging/kustomization.yaml]
    after: {light: [staging]}

  - id: staging
    figures: [manifest base production staging, browser http://staging.shop.local/ compact]
    do:
      control: terminal
      speed: 4
      commands: [kubectl kustomize staging]
      goal: 'deployment("staging/web").image.endsWith(":2.1") && deployment("staging/web").ready == deployment("staging/web").replicas'
      holds: 2s
      near:
        base: 'deployment("web").replicas != 4'
      slips: {flag: 'kubectl apply +-f +(\./)?staging'}
      solution: [kubectl apply -k staging]
      also:
        - [kubectl kustomize staging | kubectl apply -f -]
      half:
        base: [kubectl apply -k base]
        flag: [kubectl apply -f staging/kustomization.yaml]
    after: {light: [staging]}
    simplified: {}
