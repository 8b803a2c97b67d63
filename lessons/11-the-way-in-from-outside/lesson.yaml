# The steps of this lesson. The text is in en.md and ko.md, and docs/lessons.md explains the format.
number: 11
minutes: 15
picture: way-in
lab: {scenario: default, adds: ./page.yaml}
earned: [pod, service, deployment, ingress]
links:
  - concepts/services-networking/ingress
  - concepts/configuration/secret
  - concepts/services-networking/ingress-controllers
controls:
  start:
    kind: choice
    options: [/win, /cart, /cart/win, /cart/win/bike]
    value: >-
      ingress("prize").paths.exists(p, p.startsWith("shop.local/"))
      ? object("Ingress", "prize").spec.rules[0].http.paths[0].path : ""
    run: &route
      - &clear kubectl delete ingress prize --ignore-not-found
      - kubectl create ingress prize --class=nginx --rule=shop.local{value}'*=page:80'
  path:
    kind: text
    run: *route
  type:
    kind: choice
    value: 'ingress("prize").exists ? object("Ingress", "prize").spec.rules[0].http.paths[0].pathType : ""'
    runs:
      Prefix: [*clear, &prefix kubectl create ingress prize --class=nginx "--rule=shop.local/cart/win*=page:80"]
      Exact: [*clear, &exact kubectl create ingress prize --class=nginx --rule=shop.local/cart/win=page:80]
  controller:
    kind: switch
    value: deployment("ingress-nginx/ingress-nginx-controller").replicas > 0
    runs:
      "on": [kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=2]
      "off": [&stop kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0]
  service:
    kind: switch
    value: service("cart").exists
    runs:
      "on": [kubectl expose deployment cart --port=80 --target-port=8080]
      "off": [kubectl delete service cart]

steps:
  - id: match
    figures: ["ingress http://shop.local/cart/win/hat plain web cart page"]
    controls: [start, path]
    do:
      goal: >-
        ["bike", "hat"].all(p, request("http://shop.local/cart/win/" + p).pod.startsWith("page-"))
        && request("http://shop.local/cart").pod.startsWith("cart-")
      holds: 2s
      near:
        narrow: '["bike", "hat"].filter(p, request("http://shop.local/cart/win/" + p).pod.startsWith("page-")).size() == 1'
        taken: '["shop.local/", "shop.local/cart"].exists(p, p in ingress("prize").paths)'
        split: 'ingress("prize").paths.exists(p, ["bike", "hat"].exists(link, ("shop.local/cart/win/" + link).startsWith(p) && !("shop.local/cart/win/" + link + "/").startsWith(p + "/") && !p.endsWith("/")))'
        slash: 'ingress("prize").paths.exists(p, !p.startsWith("shop.local/"))'
        missed: 'ingress("prize").exists && !request("http://shop.local/cart/win/bike").pod.startsWith("page-")'
      progress: [narrow]
      solution: [*prefix]
      also:
        - [kubectl create ingress prize --class=nginx --rule=shop.local/cart/win/bike=page:80 --rule=shop.local/cart/win/hat=page:80]
      half:
        narrow: [kubectl create ingress prize --class=nginx "--rule=shop.local/cart/win/bike*=page:80"]
        taken: [kubectl create ingress prize --class=nginx "--rule=shop.local/cart*=page:80"]
        split: [kubectl create ingress prize --class=nginx "--rule=shop.local/cart/wi*=page:80"]
        slash: [kubectl create ingress prize --class=nginx "--rule=shop.localcart/win*=page:80"]
        missed: [kubectl create ingress prize --class=nginx "--rule=shop.local/win*=page:80"]
    after: {}

  - id: exact
    figures: ["ingress http://shop.local/cart/win/hat plain web cart page"]
    controls: [type]
    predict:
      right: b
      outcomes:
        a: 'request("http://shop.local/cart/win/hat").pod.startsWith("page-")'
        b: 'request("http://shop.local/cart/win/hat").pod.startsWith("cart-")'
        c: 'request("http://shop.local/cart/win/hat").pod == ""'
    do:
      goal: >-
        request("http://shop.local/cart/win").pod.startsWith("page-")
        && !request("http://shop.local/cart/win/7").pod.startsWith("page-")
      holds: 2s
      solution: [*clear, *exact]
      also:
        - [kubectl delete ingress prize, kubectl create ingress exact --class=nginx --rule=shop.local/cart/win=page:80]
      half:
        gone: [*clear]
    after: {}

  - id: winter
    figures: ["ingress http://shop.local/cart/winter plain web cart page"]
    controls: [type]
    predict:
      right: b
      outcomes:
        a: 'request("http://shop.local/cart/winter").pod.startsWith("page-")'
        b: 'request("http://shop.local/cart/winter").pod.startsWith("cart-")'
        c: 'request("http://shop.local/cart/winter").pod.startsWith("web-")'
    do:
      goal: 'request("http://shop.local/cart/win/7").pod.startsWith("page-")'
      holds: 2s
      solution: [*clear, *prefix]
      also:
        - [*clear, kubectl create ingress open --class=nginx "--rule=shop.local/cart/win/*=page:80"]
      half:
        gone: [*clear]
    after: {}

  - id: home
    start: first
    figures: ["ingress http://shop.local/raffle/7 plain web page"]
    recall: {first: true, right: b, about: one-name-for-many/replaced/predict}

  - id: rule
    figures: ["ingress http://shop.local/raffle/7 plain web page"]
    do:
      control: editor raffle.yaml
      line: ___
      goal: 'curl("", "-H Connection:close http://shop.local/raffle/[1-8]").all(n, n.startsWith("page-"))'
      holds: 2s
      near:
        class: 'object("Ingress", "raffle").spec.ingressClassName != "nginx"'
        backend: 'ingress("raffle").exists && request("http://shop.local/raffle").code >= 500'
        exact: 'request("http://shop.local/raffle").pod.startsWith("page-") && request("http://shop.local/raffle/7").pod.startsWith("web-")'
        service: '"shop.local/raffle" in ingress("raffle").paths && !request("http://shop.local/raffle").pod.startsWith("page-")'
        unmatched: 'ingress("raffle").exists && request("http://shop.local/raffle").pod.startsWith("web-")'
      solution: [kubectl apply -f raffle-right.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=shop.local/raffle*=page:80"]
      half:
        class: [kubectl create ingress raffle --class=traefik "--rule=shop.local/raffle*=page:80"]
        backend: [kubectl create ingress raffle --class=nginx "--rule=shop.local/raffle*=raffle:80"]
        exact: [kubectl create ingress raffle --class=nginx --rule=shop.local/raffle=page:80]
        service: [kubectl create ingress raffle --class=nginx "--rule=shop.local/raffle*=cart:80"]
        unmatched: [kubectl create ingress raffle --class=nginx "--rule=raffle.local/raffle*=page:80"]
    after: {light: [service/page]}

  - id: own
    start: new
    lab: {scenario: default, adds: ./domain.yaml}
    figures: ["ingress http://raffle.local/ ports plain web page"]
    do:
      control: editor own.yaml
      line: "path: "
      goal: 'curl("", "http://raffle.local/")[0].startsWith("page-")'
      holds: 2s
      near:
        path: >-
          ingress("own").exists && !("raffle.local/" in ingress("own").paths)
          && (!("raffle.local/page" in ingress("own").paths) || request("http://raffle.local/page").code == 200)
        port: '"raffle.local/" in ingress("own").paths && curl("", "http://raffle.local/") == [""]'
      solution: [kubectl apply -f own-right.yaml]
      also:
        - [kubectl create ingress prize --class=nginx "--rule=raffle.local/*=page:80"]
      half:
        path: [kubectl delete ingress own, kubectl create ingress own --class=nginx "--rule=raffle.local/page*=page:80"]
        port: [kubectl delete ingress own, kubectl create ingress own --class=nginx "--rule=raffle.local/*=page:8080"]
    after: {light: [service/page]}

  - id: stop
    figures: ["ingress http://shop.local/cart cart from=web"]
    controls: [controller]
    predict:
      right: b
      outcomes:
        a: 'answers("cart")'
        b: '!answers("cart") && curl("web", "http://cart/")[0].startsWith("cart-")'
        c: '!answers("cart") && curl("web", "http://cart/") == [""]'
      beliefs: {a: [51], c: [53]}
    do:
      speed: 4
      goal: 'deployment("ingress-nginx/ingress-nginx-controller").replicas == 0 && !answers("cart")'
      holds: 4s
      near:
        one-left: 'deployment("ingress-nginx/ingress-nginx-controller").replicas == 1'
      progress: [one-left]
      solution: [*stop]
      also:
        - [kubectl delete deployment ingress-nginx-controller -n ingress-nginx]
      half:
        one-left: [kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=1]
    after: {light: [controller]}

  - id: unlisted
    start: stop
    figures: ["ingress http://shop.local/cart plain web cart"]
    controls: [service]
    predict:
      right: b
      outcomes:
        a: 'curl("", "http://shop.local/cart")[0].startsWith("cart-")'
        b: 'curl("", "http://shop.local/cart") == [""] && pods("cart").all(p, p.ready)'
        c: 'curl("", "http://shop.local/cart")[0].startsWith("web-")'
      beliefs: {a: [52]}
    do:
      speed: 2
      goal: '!service("cart").exists'
      holds: 4s
      near:
        other: '!service("web").exists || !service("pay").exists'
      solution: [kubectl delete service cart]
      also:
        - [kubectl delete service -l app=cart]
      half:
        other: [kubectl delete service pay]
    after: {light: [service/cart]}

  - id: summary
    start: stop
    figures: ["ingress http://raffle.local/ web cart pay page"]
    rule: {about: summary/rule}

  - id: your-turn
    figures: ["ingress http://{host}/{path}/42 tested plain ports site api"]
    challenge:
      reveals: '^k(ubectl)? (describe ing|(get|describe) (svc|service))'
      hints_done:
        - 'objects("Ingress").size() > 1 && objects("Ingress").exists(i, i.spec.rules.exists(r, r.host == "{host}" && r.http.paths.size() > 1))'
    simplified: {}

  - id: https
    optional: true
    start: first
    figures: ["ingress https://raffle.local/ later page"]
    say: {}

  - id: lock
    optional: true
    figures: ["ingress https://raffle.local/ later page"]
    predict:
      right: b
      outcomes:
        a: 'curl("", "https://raffle.local/")[0].startsWith("page-")'
        b: >-
          curl("", "https://raffle.local/") == [""]
          && curl("", "--insecure https://raffle.local/")[0].startsWith("page-")
        c: 'curl("", "--insecure https://raffle.local/") == [""]'
    do:
      control: editor secure.yaml
      line: "tls:"
      # Once HTTPS is on, the controller redirects plain HTTP to it.
      goal: >-
        curl("", "http://raffle.local/") == [""]
        && curl("", "--insecure https://raffle.local/")[0].startsWith("page-")
      near:
        changed: 'ingress("own").exists && curl("", "--insecure https://raffle.local/") == [""]'
      solution: [kubectl apply -f secure.yaml]
      also:
        - [kubectl apply -f own-right.yaml, "kubectl patch ingress own -p '{\"spec\":{\"tls\":[{\"hosts\":[\"raffle.local\"],\"secretName\":\"raffle-cert\"}]}}'"]
      half:
        changed: [kubectl apply -f own.yaml]
    run: {for: 2s, speed: 1}
    after: {light: [browser]}

  - id: warned
    optional: true
    figures: ["ingress https://raffle.local/ page"]
    do:
      terminal: 'curl -v https://raffle.local/'
      prints: 'raffle-cert does not exist'
    after: {light: [browser]}

  - id: authority
    optional: true
    figures: ["ingress https://raffle.local/ page tls=raffle"]
    run:
      # The lab's browser trusts certificates from this issuer.
      acts:
        - openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=ClusterLab CA" -keyout ca.key -out ca.crt
        - openssl req -newkey rsa:2048 -nodes -subj /CN=raffle.local -keyout raffle.key -out raffle.csr
        - openssl x509 -req -in raffle.csr -CA ca.crt -CAkey ca.key -out raffle.crt
      for: 3s
      speed: 1
    after: {light: [files]}

  - id: secret
    optional: true
    figures: ["ingress https://raffle.local/ page tls=raffle"]
    say: {light: [secret]}
    do:
      control: terminal
      draft: kubectl create secret tls raffle-cert --cert=raffle.crt --key=raffle.key
      goal: 'curl("", "https://raffle.local/")[0].startsWith("page-")'
      holds: 2s
      slips:
        rejected: 'kubectl create secret .*'
      solution:
        - kubectl create secret tls raffle-cert --cert=raffle.crt --key=raffle.key
      also:
        - [kubectl create secret generic raffle-cert --from-file=tls.crt=raffle.crt --from-file=tls.key=raffle.key]
      half:
        rejected: [kubectl create secret tls raffle-cert --cert=raffle.key --key=raffle.crt]
    after: {light: [browser]}

  - id: nginx
    optional: true
    figures: ["ingress nginx"]
    after: {light: [nginx]}
