# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 27
minutes: 15
picture: control-loop
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
figures: [control-loop]
earned: [reconciliation, custom-resource, operator]
links:
  - concepts/architecture/controller
  - concepts/extend-kubernetes/api-extension/custom-resources
  - concepts/extend-kubernetes/operator

controls:
  controllers:
    kind: switch
    value: '!("kube-controller-manager" in machine("cp-1").stopped)'
    runs:
      on: [&start-controllers ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/]
      off: [&stop-controllers ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/]
  scheduler:
    kind: switch
    value: &scheduler-runs '!("kube-scheduler" in machine("cp-1").stopped)'
    runs:
      on: [&start-scheduler ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/]
      off: [&stop-scheduler ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/]
  replicas:
    kind: slider
    options: [1, 2, 3, 4, 5]
    value: deployment("web").replicas
    run: ["kubectl scale deployment web --replicas={value}"]
  bind:
    kind: tap
    each: 'pods("web").exists(p, p.node == "") ? ["worker-1", "worker-2"] : []'
    run:
      - &find pod=$(kubectl get pods --field-selector spec.nodeName= -o jsonpath='{.items[0].metadata.name}')
      - sed "s/POD/$pod/; s/NODE/{item}/" binding.yaml | kubectl create -f -
  delete:
    kind: tap
    each: pods("web").filter(p, p.status != "Terminating").map(p, p.name)
    run: ["kubectl delete pod {item} --wait=false"]
  website:
    kind: slider
    options: [1, 2, 3, 4]
    value: object("Website", "blog").spec.replicas
    run: ["kubectl patch website blog --type=merge -p 'spec: {replicas: {value}}'"]
  operator:
    kind: button
    run: [&operate sh operator.sh]

steps:
  - id: relay
    controls: [controllers, scheduler, replicas]
    do:
      speed: 3
      goal: '"kube-scheduler" in machine("cp-1").stopped && pods("web").exists(p, p.node == "")'
      holds: 2s
      near:
        not-created: '"kube-controller-manager" in machine("cp-1").stopped && deployment("web").replicas > size(pods("web"))'
        placed: 'size(pods("web")) > 2 && pods("web").all(p, p.node != "")'
      progress: [not-created]
      solution: [*stop-scheduler, wait 2s, &three kubectl scale deployment web --replicas=3]
      also:
        - [*stop-controllers, *stop-scheduler, wait 2s, *three, *start-controllers, wait 30s]
      half:
        not-created: [*stop-controllers, wait 2s, *three]
        placed: [*three]
    after: {light: [api]}

  - id: be-the-scheduler
    controls: [bind]
    predict:
      right: b
      outcomes:
        a: 'pods("web").exists(p, p.node != "" && !p.ready)'
        b: 'pods("web").all(p, p.ready)'
        c: 'pods("web").exists(p, p.node == "")'
    do:
      goal: >-
        "kube-scheduler" in machine("cp-1").stopped && pods("web").all(p, p.ready)
        && objects("Pod").exists(p, p.status.startTime != p.metadata.creationTimestamp)
      retry: *scheduler-runs
      near:
        restarted: *scheduler-runs
      solution:
        - >-
          for pod in $(kubectl get pods --field-selector spec.nodeName= -o jsonpath='{.items[*].metadata.name}');
          do sed "s/POD/$pod/; s/NODE/worker-1/" binding.yaml | kubectl create -f -; done
      also:
        - [*find, 'sed "s/POD/$pod/; s/NODE/worker-2/" binding.yaml | kubectl create -f -']
      half:
        restarted: [*start-scheduler]
    after: {light: [kubelet]}

  - id: incident
    start: first
    figures: &summary [stage control-plane deployments web]
    run:
      acts: [ssh worker-2 systemctl stop kubelet, kubectl scale deployment web --replicas=4]
      for: 4s
      speed: 1
      values: {pod: 'pods("web").filter(p, !p.ready)[0].name'}

  - id: last-leg
    figures: *summary
    do:
      terminal: kubectl describe pod {incident.pod} | tail -5
      # Only the stuck pod's events end with Scheduled. A list of all events counts too.
      prints: 'assigned \S+ to worker-2\n?(?![\s\S])|from 2 to 4[\s\S]*assigned \S+ to worker-2'
      speed: 0.25
    see: {right: c}

  - id: wake
    do:
      control: terminal
      draft: ssh ___ systemctl start kubelet
      goal: 'size(machine("worker-2").stopped) == 0 && deployment("web").ready == 4'
      near:
        stopped: '"kubelet" in machine("worker-1").stopped'
      solution: [ssh worker-2 systemctl start kubelet]
      also:
        - [ssh worker-2 systemctl restart kubelet]
      half:
        stopped: [ssh worker-1 systemctl stop kubelet]
        other-worker: [ssh worker-1 systemctl start kubelet]
    after: {light: [worker-2]}

  - id: no-controller
    start: new
    lab: {scenario: default, adds: ./lab-replicaset.yaml, control_plane: 1}
    figures: [control-loop labels]
    controls: [controllers, delete]
    do:
      goal: '"kube-controller-manager" in machine("cp-1").stopped && size(pods("web")) < 2 && object("ReplicaSet", "web").spec.replicas == 2'
      near:
        replaced: '!("kube-controller-manager" in machine("cp-1").stopped) && pods("web").exists(p, p.age < seconds())'
        scaled: 'object("ReplicaSet", "web").spec.replicas != 2'
      solution: [*stop-controllers, wait 2s, &delete-one "kubectl delete $(kubectl get pods -o name | head -1)"]
      also:
        - [*stop-controllers, wait 2s, "kubectl delete $(kubectl get pods -o name | tail -1)"]
      half:
        replaced: [wait 2s, *delete-one]
        scaled: [kubectl scale replicaset web --replicas=1]

  - id: be-the-controller
    figures: [control-loop labels]
    do:
      control: terminal
      goal: >-
        size(objects("Pod", "app=web")) == 2 && pods("web").all(p, p.ready)
        && objects("Pod", "app=web").exists(p, !has(p.metadata.ownerReferences))
      retry: &controllers-run '!("kube-controller-manager" in machine("cp-1").stopped)'
      near:
        restarted: *controllers-run
        label: 'size(objects("Pod", "app!=web")) > 0 && size(objects("Pod", "app=web")) < 2'
        too-many: 'size(objects("Pod", "app=web")) > 2'
        deployment: 'size(objects("Deployment")) > 0'
      solution: [&spare "kubectl run spare --image=nginx:1.27 --labels=app=web"]
      also:
        - ["kubectl run extra --image=nginx:1.27", kubectl label pod extra app=web]
      half:
        restarted: [*start-controllers]
        label: ["kubectl run spare --image=nginx:1.27"]
        too-many: [*spare, "kubectl run extra --image=nginx:1.27 --labels=app=web"]
        deployment: ["kubectl create deployment spare --image=nginx:1.27"]

  - id: comeback
    figures: [control-loop labels]
    predict:
      right: c
      outcomes:
        a: 'size(objects("Pod", "app=web")) > 2'
        b: 'size(objects("Pod", "app=web")) <= 2 && objects("Pod", "app=web").all(p, has(p.metadata.generateName))'
        c: 'size(objects("Pod", "app=web")) <= 2 && objects("Pod", "app=web").exists(p, !has(p.metadata.generateName))'
    do:
      control: terminal
      draft: ssh cp-1 mv /root/kube-controller-manager.yaml ___
      speed: 4
      goal: >-
        !("kube-controller-manager" in machine("cp-1").stopped)
        && objects("Pod", "app=web").all(p, has(p.metadata.ownerReferences))
      holds: 3s
      slips: {service: 'ssh \S+ (sudo )?systemctl \w+ (kube-)?controller'}
      solution: [*start-controllers]
      also:
        - [ssh cp-1 cp /root/kube-controller-manager.yaml /etc/kubernetes/manifests/]
      half:
        service: [ssh cp-1 systemctl start kube-controller-manager]
        restarts-the-kubelet: [ssh cp-1 systemctl restart kubelet]
    after: {light: [controllers]}

  - id: custom
    start: new
    lab: {scenario: default, adds: ./lab-operator.yaml, control_plane: 1}
    figures: [control-loop custom]
    predict:
      right: b
      outcomes:
        a: 'size(objects("Pod")) > 0'
        b: 'object("Website", "blog").exists && size(objects("Pod")) == 0'
        c: '!object("Website", "blog").exists'
    do:
      control: terminal
      goal: object("Website", "blog").exists
      holds: 3s
      solution: [kubectl apply -f blog.yaml]
      also:
        - [kubectl create -f blog.yaml]
      half:
        dry-run: [kubectl apply -f blog.yaml --dry-run=server]
    after: {}

  - id: operator
    figures: [control-loop custom]
    controls: [website, operator]
    do:
      goal: 'object("Website", "blog").spec.replicas == 3 && deployment("blog").replicas == 3 && deployment("blog").ready == 3'
      near:
        direct: 'deployment("blog").replicas == 3 && object("Website", "blog").spec.replicas != 3'
        stale: 'object("Website", "blog").spec.replicas == 3 && deployment("blog").replicas != 3'
        other: 'deployment("blog").exists && object("Website", "blog").spec.replicas != 3'
      progress: [stale, other]
      solution: [&want "kubectl patch website blog --type=merge -p 'spec: {replicas: 3}'", *operate]
      also:
        - [*operate, *want, *operate]
      half:
        direct: [*operate, kubectl scale deployment blog --replicas=3]
        stale: [*want]
        other: [*operate]
    after: {}

  - id: in-short
    figures: [control-loop custom]
    rule: {about: relay/after}

  - id: your-turn
    figures: [control-loop symptoms]
    challenge:
      hints_done:
        - 'size(machine("cp-1").stopped) == 0 && size(machine("{node}").stopped) == 0'
    simplified: {}
