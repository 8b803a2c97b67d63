# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 12
minutes: 22
picture: scales-itself
lab: {scenario: default, adds: ./sale.yaml}
figures: [scaling web]
earned: [pod, service, worker, deployment, autoscaler]
links:
  - concepts/workloads/autoscaling/horizontal-pod-autoscale
  - tasks/run-application/horizontal-pod-autoscale-walkthrough
  - concepts/configuration/manage-resources-containers
controls:
  replicas:
    kind: slider
    options: [2, 3, 4, 5, 6, 7, 8, 9, 10]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]
  target:
    kind: slider
    options: [30, 40, 50, 60, 70, 80, 90]
    value: object("hpa", "web").spec.metrics[0].resource.target.averageUtilization
    run:
      - >-
        kubectl patch hpa web --type=json
        -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":{value}}]'
  show:
    kind: switch
    value: asked("shop.local/") > 160
    runs:
      "on": [load 300/s http://shop.local/]
      "off": [load 160/s http://shop.local/]
  metric:
    kind: choice
    value: 'objects("hpa").size() == 0 ? "off" : objects("hpa")[0].spec.metrics[0].resource.name'
    runs:
      "off": [&no-autoscaler kubectl delete hpa web --ignore-not-found]
      cpu: [*no-autoscaler, &on-cpu kubectl autoscale deployment web --cpu=50% --min=4 --max=10]
      memory: [*no-autoscaler, &on-memory kubectl autoscale deployment web --memory=50% --min=4 --max=10]
  viral:
    kind: button
    run: [load 600/s http://shop.local/]

steps:
  - id: by-hand
    controls: [show, replicas]
    do:
      speed: 4
      goal: 'asked("shop.local/") >= 290 && deployment("web").ready > 0 && pods("web").all(p, p.ready && p.used >= 45 && p.used <= 55)'
      holds: 4s
      near:
        early: 'asked("shop.local/") < 290 && deployment("web").replicas != 4'
        busy: 'pods("web").all(p, p.ready && p.used > 55)'
        idle: 'pods("web").all(p, p.ready && p.used < 45)'
      values: {count: 'deployment("web").replicas', rate: 'asked("shop.local/")'}
      solution: [&rush load 300/s http://shop.local/, kubectl scale deployment web --replicas=8]
      also:
        - [kubectl scale deployment web --replicas=7, *rush]
      half:
        early: [kubectl scale deployment web --replicas=8]
        busy: [*rush]
        idle: [*rush, kubectl scale deployment web --replicas=10, wait 30s]
    after: {}

  - id: evening
    start: first
    recall: {first: true, right: b, about: who-decides-who-works/fit/do}

  - id: wish
    start: first
    do:
      control: terminal
      draft: kubectl autoscale deployment web --cpu=___% --min=___ --max=___
      goal: 'autoscaler("web").goal == 50 && autoscaler("web").min == 4 && autoscaler("web").max == 10'
      near:
        other: 'autoscaler("cart").exists || autoscaler("pay").exists'
        range: 'autoscaler("web").exists && (autoscaler("web").min != 4 || autoscaler("web").max != 10)'
        target: 'autoscaler("web").exists && autoscaler("web").goal != 50'
      values: {min: 'autoscaler("web").min', max: 'autoscaler("web").max'}
      solution: [&autoscale kubectl autoscale deployment web --cpu=50% --min=4 --max=10]
      also:
        - [kubectl autoscale deploy/web --min 4 --max 10 --cpu 50%]
      half:
        other: [kubectl autoscale deployment cart --cpu=50% --min=4 --max=10]
        range: [kubectl autoscale deployment web --cpu=50% --min=4 --max=5]
        target: [kubectl autoscale deployment web --min=4 --max=10]
    after: {light: [formula]}

  - id: rush
    predict:
      right: b
      outcomes:
        a: 'deployment("web").replicas < 7'
        b: 'deployment("web").replicas >= 7 && deployment("web").replicas < 10'
        c: 'deployment("web").replicas >= 10'
    do:
      control: load shop.local/
      goal: 'asked("shop.local/") >= 290 && asked("shop.local/") <= 340'
      # At normal speed, the autoscaler would react while the learner is still raising the traffic.
      speed: 0.2
      holds: 200ms
      near:
        few: 'asked("shop.local/") > 160 && asked("shop.local/") < 290'
        many: 'asked("shop.local/") > 340'
      progress: [few, many]
      values: {needed: 'autoscaler("web").needed'}
      solution: [load 300/s http://shop.local/]
      also:
        - [load 310/s http://shop.local/ --ramp=5s]
      half:
        few: [load 240/s http://shop.local/]
        many: [load 380/s http://shop.local/]
    run:
      # The formula reads the pods' measured usage, which lags behind their start.
      until: >-
        deployment("web").replicas > 4
        && pods("web").all(p, p.ready && p.age > 45 && p.used > 35 && p.used < 56)
      limit: 4m
      speed: 4
      values:
        count: 'deployment("web").replicas'
    after: {}

  - id: quiet
    predict:
      right: b
      outcomes:
        a: 'seconds("quiet") < 60'
        b: 'seconds("quiet") >= 60 && deployment("web").replicas < 8'
        c: 'deployment("web").replicas >= 8'
      beliefs: {a: [56]}
    do:
      control: load shop.local/
      goal: 'asked("shop.local/") <= 160'
      near:
        busy: 'asked("shop.local/") > 160 && asked("shop.local/") < 290'
      progress: [busy]
      solution: [load 160/s http://shop.local/]
      also:
        - [load 100/s http://shop.local/]
      half:
        busy: [load 240/s http://shop.local/]
    run:
      until: 'deployment("web").replicas <= 5 && pods("web").size() == deployment("web").replicas'
      limit: 10m
      speed: 20
      values: {took: 'seconds("quiet")'}
    after:
      moment: {when: 'autoscaler("web").needed < deployment("web").replicas', holds: 2m}

  - id: tune
    start: quiet
    controls: [target]
    do:
      goal: 'asked("shop.local/") >= 290 && autoscaler("web").needed in [1, 2, 3, 4, 5]'
      holds: 2s
      near:
        lower: 'autoscaler("web").goal > 0 && autoscaler("web").goal < 50'
        higher: 'autoscaler("web").goal > 50 && autoscaler("web").needed > 5'
      progress: [higher]
      values: {target: 'autoscaler("web").goal', needed: 'autoscaler("web").needed'}
      solution:
        - >-
          kubectl patch hpa web --type=json
          -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":90}]'
      also:
        - [kubectl delete hpa web, kubectl autoscale deployment web --cpu=80% --min=4 --max=10]
      half:
        lower: [kubectl delete hpa web, kubectl autoscale deployment web --cpu=30% --min=4 --max=10]
        higher: [kubectl delete hpa web, kubectl autoscale deployment web --cpu=60% --min=4 --max=10]
    run:
      until: 'deployment("web").replicas <= 5 && pods("web").size() == deployment("web").replicas'
      limit: 10m
      speed: 60
    after: {light: [formula]}

  - id: surge
    controls: [viral]
    predict:
      right: b
      outcomes:
        a: 'failed("shop.local/", "surge") == 0'
        b: 'failed("shop.local/", "surge") > 0 && answers("shop.local/")'
        c: 'failed("shop.local/", "surge") > 0 && !answers("shop.local/")'
    do:
      goal: 'asked("shop.local/") >= 600'
      near:
        few: 'asked("shop.local/") > 340 && asked("shop.local/") < 600'
      progress: [few]
      solution: [&surge load 600/s http://shop.local/]
      also:
        - [load 620/s http://shop.local/]
      half:
        few: [load 400/s http://shop.local/]
    run:
      until: 'deployment("web").ready > 5 && answers("shop.local/")'
      limit: 4m
      speed: 3
      values: {lost: 'failed("shop.local/", "surge")', took: 'seconds("surge")'}
    after:
      moment: {when: 'failing("shop.local/") > 0', holds: 3s}

  - id: prepare
    start: surge
    do:
      control: terminal
      speed: 4
      # Editing the autoscaler keeps the target that the learner chose earlier, which may be 90%.
      goal: >-
        autoscaler("web").min in [6, 7, 8, 9] && autoscaler("web").max == 10 && autoscaler("web").goal in [80, 90]
        && deployment("web").ready >= 6
      near:
        gone: 'objects("hpa").size() == 0'
        fixed: 'autoscaler("web").exists && autoscaler("web").min >= 6 && autoscaler("web").min == autoscaler("web").max'
        low: 'autoscaler("web").min in [1, 2, 3, 5]'
        settings: 'autoscaler("web").min >= 6 && (autoscaler("web").max != 10 || !(autoscaler("web").goal in [80, 90]))'
      slips:
        exists: 'kubectl autoscale (deploy|deployment)[ /]web( --(cpu[= ]\d+%|min[= ]\d+|max[= ]\d+))+\s*$'
      progress: [gone]
      values: {min: 'autoscaler("web").min'}
      solution: [&delete kubectl delete hpa web, kubectl autoscale deployment web --cpu=80% --min=6 --max=10]
      also:
        - ["kubectl patch hpa web -p '{\"spec\":{\"minReplicas\":8}}'"]
      half:
        exists: [kubectl autoscale deployment web --cpu=80% --min=6 --max=10]
        gone: [*delete]
        fixed: [*delete, kubectl autoscale deployment web --cpu=80% --min=10 --max=10]
        low: [*delete, kubectl autoscale deployment web --cpu=80% --min=5 --max=10]
        settings: [*delete, kubectl autoscale deployment web --cpu=30% --min=6 --max=50]
    run:
      acts: [*surge]
      for: 80s
      speed: 8
      values: {lost: 'failed("shop.local/", "prepare")'}
    after: {}

  - id: bare
    start: first
    figures: [scaling gift]
    predict:
      right: b
      outcomes:
        a: 'deployment("gift").replicas > 2 && deployment("gift").replicas < 6'
        b: 'deployment("gift").replicas == 2 && deployment("gift").ready == 2'
        c: 'deployment("gift").replicas == 6'
      beliefs: {a: [55]}
    run:
      acts:
        - kubectl autoscale deployment gift --cpu=50% --min=2 --max=6
        - load 40/s http://shop.local/gift
      for: 70s
      speed: 8
    after: {}

  - id: status
    explanations: always
    figures: [scaling gift]
    do:
      terminal: kubectl get hpa
      prints: '<unknown> ?/ ?50%'
    after: {}

  - id: mend
    explanations: always
    figures: [scaling gift]
    do:
      control: terminal
      draft: kubectl set resources deployment ___ --requests=cpu=___
      # If the request is more than twice a pod's usage, the autoscaler never adds a third pod.
      goal: 'pods("gift").exists(p, p.reserved > 0 && p.reserved <= 150)'
      near:
        cores: 'pods("gift").exists(p, p.reserved >= 2000)'
        much: 'pods("gift").exists(p, p.reserved > 150 && p.reserved < 2000)'
        by-hand: 'deployment("gift").replicas != 2 && !pods("gift").exists(p, p.reserved > 0)'
      solution: [kubectl set resources deployment gift --requests=cpu=100m]
      also:
        - [kubectl set resources deployment gift --requests=cpu=150m]
        - ["kubectl patch deployment gift -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"gift\",\"resources\":{\"requests\":{\"cpu\":\"100m\"}}}]}}}}'"]
      half:
        by-hand: [kubectl scale deployment gift --replicas=4]
        cores: [kubectl set resources deployment gift --requests=cpu=100]
        much: [kubectl set resources deployment gift --requests=cpu=500m]
    run:
      until: >-
        deployment("gift").replicas > 2 && pods("gift").size() == deployment("gift").replicas
        && pods("gift").all(p, p.ready && p.used > 25)
        && (autoscaler("gift").needed <= pods("gift").size()
            || pods("gift").size() == autoscaler("gift").max)
      limit: 5m
      speed: 4
      values: {count: 'deployment("gift").replicas'}
    after: {}

  - id: metric
    start: first
    controls: [metric]
    do:
      goal: 'objects("hpa").exists(a, a.spec.metrics[0].resource.name == "memory") && autoscaler("web").goal == 50'
      near:
        cpu: &follows-cpu 'objects("hpa").exists(a, a.spec.metrics[0].resource.name == "cpu") && autoscaler("web").exists'
      solution: [*on-memory]
      also:
        - [*on-cpu, *no-autoscaler, *on-memory]
      half:
        cpu: [*on-cpu]
    after: {}

  - id: by-memory
    controls: [show]
    predict:
      right: a
      outcomes:
        a: 'deployment("web").replicas <= 5'
        b: 'deployment("web").replicas > 5 && deployment("web").replicas < 10'
        c: 'deployment("web").replicas >= 10'
    do:
      goal: 'asked("shop.local/") >= 290 && asked("shop.local/") <= 340'
      near:
        crowd: 'asked("shop.local/") > 340'
      solution: [*rush]
      also:
        - [load 295/s http://shop.local/]
      half:
        crowd: [load 500/s http://shop.local/]
    run:
      for: 70s
      speed: 10
      values: {used: 'autoscaler("web").used', count: 'deployment("web").replicas'}
    after: {light: [formula]}

  - id: better
    controls: [metric]
    do:
      goal: *follows-cpu
      near:
        gone: 'objects("hpa").size() == 0'
      progress: [gone]
      solution: [*no-autoscaler, *on-cpu]
      also:
        - [kubectl delete hpa web, kubectl autoscale deploy/web --min 4 --max 10 --cpu 50%]
      half:
        gone: [*no-autoscaler]
    run:
      until: 'deployment("web").replicas > 4 && deployment("web").ready == deployment("web").replicas'
      limit: 4m
      speed: 6
      values: {count: 'deployment("web").replicas'}
    after: {}

  - id: told
    rule: {about: rush/after}

  - id: your-turn
    figures: [scaling web slider]
    challenge:
      reveals: '^k(ubectl)? (get|describe) (hpa|horizontalpodautoscaler)'
      speed: 8
      hints_done:
        - 'pods("web").exists(p, p.reserved == 400)'
        - 'objects("hpa").exists(a, a.spec.metrics.exists(m, m.resource.target.averageUtilization < 90 && m.resource.target.averageUtilization * int("{budget}") * 4 >= int("{sale}") * 5))'

  - id: custom
    optional: true
    start: first
    say: {}

  - id: per-pod
    optional: true
    do:
      control: editor requests.yaml
      line: averageValue
      goal: 'autoscaler("web").goal == 40000'
      near:
        changed: 'autoscaler("web").exists && autoscaler("web").goal != 40000'
      solution: [kubectl apply -f requests.yaml]
      also:
        - [*autoscale, kubectl apply -f requests.yaml]
      half:
        changed: [*autoscale]

  - id: count
    optional: true
    predict:
      right: b
      outcomes:
        a: 'deployment("web").replicas < 7'
        b: 'deployment("web").replicas == 7'
        c: 'deployment("web").replicas > 7'
    run:
      acts: [load 280/s http://shop.local/]
      for: 50s
      speed: 6
    after: {light: [formula]}

  - id: memory
    optional: true
    start: new
    lab: {scenario: default, adds: ./cart-memory.yaml}
    figures: [scaling cart]
    say: {light: [formula]}
    predict:
      right: b
      outcomes:
        a: 'deployment("cart").replicas == 2'
        b: 'deployment("cart").replicas > 2 && autoscaler("cart").used > 50'
        c: 'deployment("cart").replicas > 2 && autoscaler("cart").used <= 50'
    run:
      acts: [leak cart 192Mi]
      for: 80s
      speed: 8
    after: {}

  - id: room
    optional: true
    start: first
    figures: [stage workers alone widths queue web]
    predict:
      right: b
      outcomes:
        a: 'machines("worker").size() > 4'
        b: 'machines("worker").size() == 4 && pods("web").exists(p, p.status == "Pending")'
        c: 'machines("worker").size() == 4 && !pods("web").exists(p, p.status == "Pending")'
      beliefs: {a: [54], c: [12]}
    run:
      acts:
        - kubectl autoscale deployment web --cpu=50% --min=4 --max=20
        - load 600/s http://shop.local/
      for: 3m
      speed: 15
      values:
        wanted: 'deployment("web").replicas'
        placed: 'pods("web").filter(p, p.ready).size()'
    after: {light: [queue]}

  - id: chat
    optional: true
    start: first
    say: {}
    run:
      acts: [load 300/s http://shop.local/ --keep]
      for: 2s
      speed: 1

  - id: kept
    optional: true
    predict:
      right: c
      outcomes:
        a: 'pods("web").all(p, p.used > 35 && p.used < 65)'
        b: 'pods("web").all(p, p.used < 35)'
        c: 'pods("web").filter(p, p.used > 80).size() == 4'
      beliefs: {a: [57]}
    run:
      acts:
        - load 300/s http://shop.local/ --keep
        - kubectl scale deployment web --replicas=8
      for: 60s
      speed: 6
    after: {}
    simplified: {}
