# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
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
  file:
    kind: slider
    options: [1, 2, 3, 4]
    value: '(["2", "3", "4"].filter(n, file("web.yaml").contains("replicas: " + n)) + ["1"])[0]'
    run: ["sed -i 's/replicas:.*/replicas: {value}/' web.yaml"]
  apply:
    kind: button
    run: [kubectl apply -f web.yaml]
  cluster:
    kind: slider
    options: [1, 2, 3, 4]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]

steps:
  - id: launch
    figures: [manifest web.yaml, browser http://shop.local/ compact]
    controls: [file, apply]
    say: {light: [file]}
    do:
      speed: 4
      goal: >-
        deployment("web").replicas == 2 && deployment("web").ready == 2 && answers("shop.local/")
        && file("web.yaml").matches("replicas: +2")
      holds: 2s
      near:
        saved: 'file("web.yaml").matches("replicas: +2") && deployment("web").replicas != 2'
        other: 'deployment("web").exists && !file("web.yaml").matches("replicas: +2")'
      progress: [saved]
      solution: [&two "sed -i 's/replicas: 1/replicas: 2/' web.yaml", &apply kubectl apply -f web.yaml]
      also:
        - [*apply, *two, *apply]
      half:
        saved: [*two]
        other: [*apply]
    after: {light: [deployment/web]}

  - id: shop
    figures: [browser http://shop.local/ compact, workers]
    recall: {first: true, right: c, about: you-only-say-how-many/whack/do}
    do:
      terminal: kubectl get pods

  - id: drift
    controls: [cluster]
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
    # The teammate's change stays covered until the learner finds it.
    figures: [manifest web.yaml later, traffic plain web]
    explanations: never
    controls: [apply]
    do:
      control: editor web.yaml
      line: "  replicas:"
      speed: 4
      goal: 'deployment("web").replicas == 4 && deployment("web").ready == 4 && file("web.yaml").matches("(?m)^  replicas: +4 *(#.*)?$")'
      holds: 4s
      near:
        not-saved: 'deployment("web").replicas == 4 && !file("web.yaml").matches("replicas: +4")'
        not-applied: 'deployment("web").replicas != 4 && file("web.yaml").matches("(?m)^  replicas: +4 *(#.*)?$")'
        other: '!file("web.yaml").matches("(?m)^  replicas: +[24] *(#.*)?$")'
      progress: [not-applied]
      solution:
        - "sed -i 's/replicas: .*/replicas: 4/' web.yaml"
        - kubectl apply -f web.yaml
      also:
        - ["sed -i 's/replicas: .*/replicas: 4/' web.yaml", kubectl scale deployment web --replicas=4]
      half:
        not-saved: [kubectl scale deployment web --replicas=4]
        not-applied: ["sed -i 's/replicas: .*/replicas: 4/' web.yaml"]
        other: ["sed -i 's/replicas: .*/replicas: 3/' web.yaml"]
    run:
      acts: [kubectl set resources deployment web --requests=memory=192Mi]
      for: 40s
      speed: 8

  - id: compare
    figures: [manifest web.yaml later, traffic plain web]
    explanations: never
    do:
      control: editor web.yaml
      goal: >-
        file("web.yaml").matches("(?m)^            requests:(\\s*\\n {13,}| *[{] *)memory: +[\"']?192Mi[\"']?[ }]*(#.*)?$")
        && file("web.yaml").matches("(?m)^  replicas: +4 *(#.*)?$") && deployment("web").replicas == 4
        && object("Deployment", "web").spec.template.spec.containers[0].resources.requests.memory == "192Mi"
      near:
        undone: object("Deployment", "web").spec.template.spec.containers[0].resources.requests.memory != "192Mi"
        other: '!file("web.yaml").contains("192Mi") && !file("web.yaml").contains("memory: 128Mi")'
      solution:
        - kubectl diff -f web.yaml
        - &memory sed -i 's/128Mi/192Mi/' web.yaml
        - *apply
      also:
        - [*memory]
        - [*apply, *memory, *apply]
      half:
        undone: [*apply]
        other: [sed -i 's/128Mi/256Mi/' web.yaml]
    after: {}

  - id: remove
    figures: [manifest web.yaml, browser http://shop.local/ compact]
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
    rule: {about: drift/after}

  - id: your-turn
    figures: [manifest app.yaml later]
    challenge:
      reveals: '/(cart|pay):2\.1'
      hints_done:
        - 'file("app.yaml").contains(":2.1")'

  - id: production
    optional: true
    start: first
    figures: [manifest base production staging]
    say: {light: [base]}
    do:
      control: terminal
      speed: 4
      draft: kubectl apply -k ___
      goal: 'deployment("web").replicas == 4 && deployment("web").ready == 4'
      near:
        base: 'deployment("web").replicas == 2'
      solution: [kubectl apply -k production]
      also:
        - [kubectl kustomize production | kubectl apply -f -]
      half:
        base: [kubectl apply -k base]

  - id: overlay
    optional: true
    figures: [manifest base production staging]
    do:
      control: editor staging/kustomization.yaml
      line: ___
      goal: 'file("staging/kustomization.yaml").matches("- name: shop.local/v2/web\\s*\\n    newTag: +[\"'']2[.]1[\"'']")'
      near:
        indent: '!file("staging/kustomization.yaml").matches("(?m)^    newTag:")'
        quotes: 'file("staging/kustomization.yaml").matches("newTag: +2[.]1")'
        other: '!file("staging/kustomization.yaml").contains("___")'
      solution: [sed -i 's/___/2.1/' staging/kustomization.yaml]
      also:
        - [sed -i "s/\"___\"/'2.1'/" staging/kustomization.yaml]
      half:
        indent: ["sed -i 's/  newTag: .*/newTag: \"2.1\"/' staging/kustomization.yaml"]
        quotes: [sed -i 's/"___"/2.1/' staging/kustomization.yaml]
        other: [sed -i 's/___/2.0/' staging/kustomization.yaml]
    after: {light: [staging]}

  - id: staging
    optional: true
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
