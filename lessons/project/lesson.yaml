# The steps of the final project. The text is in en.md and ko.md, and docs/lessons.md explains the format.
minutes: 25
picture: own-shop
lab: {scenario: default, adds: ./cluster.yaml}
keeps_work: true
earned: [pod, service, worker, deployment, image, registry]
links:
  - concepts/containers/images
  - concepts/workloads/autoscaling/horizontal-pod-autoscale
controls:
  power:
    kind: power
    each: machines("worker").map(m, m.name)

steps:
  # Milestone 1: build your image.
  - id: offer
    figures: [layers page]
    do:
      control: editor shop.py
      line: <h1>
      goal: 'home_page("shop.py", 8080).matches("(?is)<h2[^>]*>.*[^ ].*</h2>")'
      near:
        broken: 'home_page("shop.py", 8080) == ""'
        unclosed: 'file("shop.py").contains("<h2") && !file("shop.py").contains("</h2>")'
      solution:
        - sed -i 's|</h1>|</h1><h2>Free socks tonight!</h2>|' shop.py
      also:
        - [sed -i 's|p>|h2>|g' shop.py]
      half:
        broken: [sed -i 's/PAGE = """/PAGE = /' shop.py]
        unclosed: [sed -i 's|<p>|<h2>|' shop.py]
    after: {light: [page]}

  - id: package
    figures: [layers dockerfile image registry]
    do:
      control: editor Dockerfile
      line: ___
      speed: 4
      goal: >-
        pushed_page("shop.local/shop:1", 8080) != ""
        && pushed_page("shop.local/shop:1", 8080) == home_page("shop.py", 8080)
      holds: 4s
      near:
        no-flask: 'pushed("shop.local/shop:1") && !file("Dockerfile").matches("(?i)flask")'
        not-rebuilt: 'pushed("shop.local/shop:1") && pushed_page("shop.local/shop:1", 8080) == "" && file("Dockerfile").matches("(?im)^RUN pip3? install .*flask") && file("Dockerfile").matches("(?m)^COPY (shop.py|[.]) +([.]/?|/app/?) *$")'
        no-page: 'pushed("shop.local/shop:1") && pushed_page("shop.local/shop:1", 8080) == ""'
        outdated: 'pushed("shop.local/shop:1") && pushed_page("shop.local/shop:1", 8080) != home_page("shop.py", 8080)'
        untagged: 'pushed("shop.local/shop") && !pushed("shop.local/shop:1")'
        no-pip: 'file("Dockerfile").matches("(?im)^RUN +(install|apt.*|flask).*$") && !file("Dockerfile").contains("pip")'
        written: '!file("Dockerfile").contains("___") && !pushed("shop.local/shop:1")'
      progress: [written]
      solution:
        - &dockerfile sed -i -e 's/RUN ___/RUN pip install flask/' -e 's/COPY ___/COPY shop.py/' Dockerfile
        - &build docker build -t shop.local/shop:1 .
        - &push docker push shop.local/shop:1
      also:
        - - sed -i -e 's/RUN ___/RUN pip3 install Flask/' -e 's/COPY ___/COPY ./' -e 's/CMD .*/CMD python shop.py/' Dockerfile
          - docker build -t shop .
          - docker tag shop shop.local/shop:1
          - *push
      half:
        no-flask: [sed -i -e '/RUN/d' -e 's/COPY ___/COPY shop.py/' Dockerfile, *build, *push]
        no-page: [sed -i -e 's/RUN ___/RUN pip install flask/' -e '/COPY/d' Dockerfile, *build, *push]
        not-rebuilt: [sed -i -e 's/RUN ___/RUN true/' -e 's/COPY ___/COPY shop.py/' Dockerfile, *build, sed -i 's/RUN true/RUN pip install flask/' Dockerfile, *push]
        outdated: [*dockerfile, *build, sed -i 's/socks/laces/' shop.py, *push]
        untagged: [*dockerfile, docker build -t shop.local/shop ., docker push shop.local/shop]
        no-pip: [sed -i -e 's/RUN ___/RUN install flask/' -e 's/COPY ___/COPY shop.py/' Dockerfile]
        written: [*dockerfile, *build]
    after: {light: [registry]}

  # Milestone 2: get your page into the browser.
  - id: run
    figures: [stage workers control-plane deployments shop]
    do:
      control: editor deployment.yaml
      line: ___
      speed: 4
      goal: >-
        deployment("shop").replicas >= 2 && pods("shop").size() == deployment("shop").replicas
        && pods("shop").all(p, p.ready && p.reserved == 250 && p.limit == 325 && pushed_page(p.image, 8080) != "")
      holds: 4s
      near:
        image: 'deployment("shop").exists && pushed_page(deployment("shop").image, 8080) == ""'
        cpu: 'pods("shop").size() > 0 && pods("shop").all(p, p.reserved != 250 || p.limit != 325)'
        few: 'deployment("shop").exists && deployment("shop").replicas < 2'
        many: 'pods("shop").exists(p, p.reserved == 250 && p.node == "" && p.age > 2)'
      solution: [kubectl apply -f deployment-right.yaml]
      also:
        - - kubectl create deployment shop --image=shop.local/shop:1 --replicas=3
          - &request kubectl set resources deployment shop --requests=cpu=250m --limits=cpu=325m
      half:
        image: [kubectl create deployment shop --image=nginx --replicas=2, *request]
        cpu: [kubectl create deployment shop --image=shop.local/shop:1 --replicas=2]
        few: [kubectl create deployment shop --image=shop.local/shop:1, *request]
        many: [kubectl create deployment shop --image=shop.local/shop:1, *request, kubectl scale deployment shop --replicas=40]
    after: {light: [pod/shop]}

  - id: name
    figures: [service shop labels ports]
    do:
      control: editor service.yaml
      line: ___
      goal: 'service("shop").endpoints > 0 && request("http://shop/", "shop").code == 200'
      holds: 2s
      near:
        selector: 'service("shop").exists && service("shop").endpoints == 0 && seconds() > 1'
        port: 'service("shop").endpoints > 0 && request("http://shop/", "shop").code != 200'
      solution: [kubectl apply -f service-right.yaml]
      also:
        - [kubectl expose deployment shop --port=80 --target-port=8080]
      half:
        selector: [kubectl expose deployment shop --port=80 --target-port=8080 --selector=app=web]
        port: [kubectl expose deployment shop --port=80 --target-port=80]
    after: {light: [service/shop]}

  - id: door
    figures: ["browser http://shop.local/ | ingress shop plain ports"]
    do:
      control: editor ingress.yaml
      line: ___
      goal: >-
        request("http://shop.local/").code == 200 && request("http://shop.local/").pod.startsWith("shop-")
        && request("http://shop.local/cart").pod.startsWith("shop-")
      holds: 2s
      near:
        no-rule: 'objects("Ingress").size() > 0 && request("http://shop.local/").code == 404'
        exact: 'request("http://shop.local/").code == 200 && request("http://shop.local/cart").pod == ""'
        backend: 'request("http://shop.local/").code >= 500'
      solution: [kubectl apply -f ingress-right.yaml]
      also:
        - ["kubectl create ingress front --rule=shop.local/*=shop:80"]
      half:
        no-rule: ["kubectl create ingress shop --rule=shop.example/*=shop:80"]
        exact: ["kubectl create ingress shop --rule=shop.local/=shop:80"]
        backend: ["kubectl create ingress shop --rule=shop.local/*=shop:8081"]
    run:
      acts: [load 100/s http://shop.local/]
      for: 3s
      speed: 1
    after: {light: [browser]}

  # Milestone 3: survive a dead node.
  - id: outage
    figures: &shop [stage workers customers ingress services shop]
    controls: [power]
    do:
      control: terminal
      speed: 4
      goal: >-
        pods("shop").exists(p, p.node != "" && !machine(p.node).on)
        && asked("shop.local/") >= 100 && answers("shop.local/") && failed("shop.local/") < 50
      holds: 30s
      retry: 'failed("shop.local/") >= 50'
      near:
        none-left: 'failed("shop.local/") >= 50 && !pods("shop").exists(p, p.running)'
        overloaded: 'failed("shop.local/") >= 50'
        holding: 'pods("shop").exists(p, p.node != "" && !machine(p.node).on) && answers("shop.local/")'
        empty: >-
          machines("worker").exists(m, !m.on) && pods("shop").all(p, p.node == "" || machine(p.node).on)
        grown: 'pods("shop").exists(p, p.ready && p.age <= seconds()) && machines("worker").all(m, m.on)'
      progress: [holding, grown]
      solution:
        - &grow kubectl scale deployment shop --replicas=3
        - wait 30s
        - &outage power-off pod/shop
      also:
        - [kubectl autoscale deployment shop --cpu=50% --min=4 --max=8, wait 1m, *outage]
      half:
        none-left: [power-off pool/workers]
        overloaded: [*outage, wait 3s, *grow, wait 1m]
        holding: [*grow, wait 30s, *outage, wait 5s, power-on pool/workers]
        empty: [power-off worker-1]
        grown: [*grow, wait 20s]
    after: {light: [pod/shop]}

  # Milestone 4: open for business.
  - id: repair
    figures: *shop
    run:
      acts: [power-on pool/workers, load 40/s http://shop.local/]
      for: 1m
      speed: 15

  - id: your-turn
    figures:
      - stage workers customers ingress services caption control-plane deployments autoscalers shop | browser http://shop.local/ plain
    challenge:
      speed: 4
      slowdown: 3
      hints_done:
        - 'pods("shop").exists(p, pushed_page(p.image, 8080).contains("{code}"))'
        - 'request("http://shop.local/").body.contains("{code}")'
        - 'objects("HorizontalPodAutoscaler").size() > 0'
    rule: {about: door/after}
    simplified: {}
