# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
minutes: 20
picture: own-shop
lab: {scenario: default, adds: ./cluster.yaml}
figures: [workers small shop]
earned: [pod, service, worker, deployment, image, registry]
links:
  - concepts/containers/images
  - concepts/workloads/autoscaling/horizontal-pod-autoscale

steps:
  - id: empty
    recall: {first: true}
    say: {}

  - id: publish
    do:
      control: terminal
      commands:
        - cat shop.py
        - docker build -t shop.local/shop:1 .
        - docker push shop.local/shop:1
      goal: 'pushed("shop.local/shop:1")'
      slips: {unbuilt: docker push}
      solution: [docker build -t shop.local/shop:1 ., docker push shop.local/shop:1]
      also:
        - [docker build -t shop ., docker tag shop shop.local/shop:1, docker push shop.local/shop:1]
      half:
        unbuilt: [docker push shop.local/shop:1]
        unpushed: [docker build -t shop.local/shop:1 .]
    after: {}

  - id: deploy
    figures: [deployment shop]
    do:
      control: editor deployment.yaml
      line: ___
      goal: >-
        pushed(deployment("shop").image) && pods("shop").exists(p, p.ready)
        && pods("shop").all(p, p.node == "" || (p.ready && pushed(p.image)))
      holds: 3s
      near:
        crash: 'pods("shop").exists(p, p.restarts > 0)'
        image: 'deployment("shop").exists && !pushed(deployment("shop").image)'
        none: 'deployment("shop").exists && deployment("shop").replicas == 0'
      solution: [kubectl apply -f deployment-right.yaml]
      also:
        - [kubectl create deployment shop --image=shop.local/shop:1]
        - - kubectl create deployment shop --image=shop:1
          - wait 10s
          - kubectl apply -f deployment-right.yaml
      half:
        crash:
          - echo 'def (' > shop.py
          - docker build -t shop.local/shop:1 .
          - docker push shop.local/shop:1
          - kubectl apply -f deployment-right.yaml
        image: [kubectl create deployment shop --image=shop.local/shop:2]
        none: [kubectl create deployment shop --image=shop.local/shop:1 --replicas=0]
    after: {light: [pod/shop]}

  - id: expose
    figures: [service shop labels ports]
    do:
      control: editor service.yaml
      line: ___
      goal: 'curl("shop", "http://shop/").exists(pod, pod != "")'
      near:
        selector: >-
          service("shop").exists
          && !service("shop").selector.exists(key, service("shop").selector[key] == "shop")
        port: 'service("shop").endpoints > 0 && curl("shop", "http://shop/").all(pod, pod == "")'
      solution: [kubectl apply -f service-right.yaml]
      also:
        - [kubectl expose deployment shop --port=80 --target-port=8080]
      half:
        selector: [kubectl expose deployment shop --port=80 --target-port=8080 --selector=app=web]
        port: [kubectl expose deployment shop --port=80 --target-port=80]
    after: {light: [service/shop]}

  - id: route
    figures: [ingress http://shop.local/ shop plain ports]
    do:
      control: editor ingress.yaml
      line: ___
      goal: 'curl("", "http://shop.local/").exists(pod, pod != "")'
      holds: 2s
      near:
        host: 'ingress("shop").exists && !("shop.local/" in ingress("shop").paths)'
        backend: >-
          "shop.local/" in ingress("shop").paths && curl("", "http://shop.local/").all(pod, pod == "")
      solution: [kubectl apply -f ingress-right.yaml]
      also:
        - ["kubectl create ingress front --rule=shop.local/*=shop:80"]
      half:
        host: ["kubectl create ingress shop --rule=shop.example/*=shop:80"]
        backend: ["kubectl create ingress shop --rule=shop.local/*=shop:8081"]
    after: {light: [ingress]}

  - id: visit
    figures: [browser http://shop.local/]
    say: {}

  - id: night
    figures: [workers small shop, report shop]
    say: {}
    run:
      acts:
        - load 40/s http://shop.local/
        - power-off pod/shop
        - load 240/s http://shop.local/ --ramp=2m
      for: 3m
      speed: 10
      values: {lost: 'failed("shop.local/")'}
    after: {light: [report]}

  - id: again
    start: night
    figures: [workers small shop, report shop goal]
    say: {light: [setup]}
    do:
      control: terminal
      commands:
        - kubectl scale deployment shop --replicas=3
        - kubectl autoscale deployment shop --cpu=50% --min=3 --max=10
        - load 40/s http://shop.local/
      goal: 'asked("shop.local/") > 0 && pods("shop").all(p, p.ready || p.node == "")'
      holds: 3s
      near:
        closed: >-
          asked("shop.local/") == 0
          && (autoscaler("shop").exists || pods("shop").exists(p, p.age <= seconds()))
      solution:
        - kubectl autoscale deployment shop --cpu=50% --min=3 --max=10
        - load 40/s http://shop.local/
      also:
        - [kubectl scale deployment shop --replicas=6, load 40/s http://shop.local/]
      half:
        closed: [kubectl scale deployment shop --replicas=6]
    run:
      acts:
        - load 40/s http://shop.local/
        - power-off pod/shop
        - load 240/s http://shop.local/ --ramp=2m
      for: 3m
      speed: 10
      values: {lost: 'failed("shop.local/")'}
      ways:
        losing: 'failed("shop.local/") * 99 >= answered("shop.local/")'
    after: {light: [report]}

  - id: morning
    figures: [browser http://shop.local/, workers small shop]
    run:
      acts: [power-on pool/workers, load 40/s http://shop.local/]
      for: 45s
      speed: 10
    after: {}
    rule: {about: route/after}
    simplified: {}
