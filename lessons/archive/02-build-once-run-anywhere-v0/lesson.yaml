# An archived edition, for the runs and cue sheets that started with it. Don't change its steps.
number: 2
minutes: 15
picture: build-once
lab: {scenario: ./laptop-and-server.yaml}
figures: [layers registry server]
earned: [image, registry]
links:
  - docker/get-started/docker-concepts/the-basics/what-is-an-image
  - docker/get-started/docker-concepts/building-images/understanding-image-layers
  - docker/engine/storage
  - concepts/containers/images

steps:
  - id: laptop
    figures: [layers code server]
    recall: {first: true, right: b, about: container-or-virtual-machine/sixth/after}
    say: {light: [laptop]}

  - id: page
    figures: [layers page]
    do:
      control: editor shop.py
      line: <h1>
      goal: >-
        !(home_page("shop.py", 8080) in ["", "\n<h1>My shop</h1>\n<p>Shoes for every day.</p>\n"])
      near:
        broken: 'home_page("shop.py", 8080) == ""'
      solution:
        - sed -i 's/My shop/Corner Shoes/' shop.py
      also:
        - [sed -i 's/Shoes for every day/Fresh bread/' shop.py]
      half:
        broken: [sed -i 's/PAGE = """/PAGE = /' shop.py]
    after: {light: [page]}

  - id: build
    figures: [layers dockerfile image later]
    predict:
      right: c
      outcomes:
        a: 'image("laptop/shop.local/shop:1").size < 1'
        b: 'image("laptop/shop.local/shop:1").size >= 1 && image("laptop/shop.local/shop:1").size < 50'
        c: 'image("laptop/shop.local/shop:1").size >= 50'
      beliefs: {a: [2]}
    do:
      terminal: docker build -t shop.local/shop:1 .
    run:
      until: 'image("laptop/shop.local/shop:1").exists'
      limit: 1m
      speed: 1
      values: {size: 'image("laptop/shop.local/shop:1").size'}
    after: {light: [image]}

  - id: push
    figures: [layers image registry]
    do:
      terminal: docker push shop.local/shop:1
    run:
      until: 'work("laptop/push").done'
      limit: 1m
      speed: 1
    after: {light: [registry]}

  - id: start
    figures: ["browser http://server:8080/ later", layers registry server]
    predict:
      right: b
      outcomes:
        a: 'container("shop").status == "exited"'
        b: 'container("shop").serves'
        c: '!container("shop").exists'
      beliefs: {a: [2]}
    do:
      terminal: docker -c server run -d --name shop -p 8080:8080 shop.local/shop:1
      speed: 0.5
    run:
      until: 'container("shop").serves'
      limit: 1m
      speed: 1
    after: {light: [browser]}

  - id: line
    predict:
      right: b
      decided: fetch
      outcomes:
        a: 'work("server/pull").cached == 0'
        b: 'work("server/pull").layers == 1'
        c: 'work("server/pull").layers > 1 && work("server/pull").cached > 0'
        d: 'work("server/pull").layers == 0'
    run:
      acts:
        # One line, so that each command waits for the one before it.
        - >-
          sed -i 's|return |return "<mark>Open until 6</mark>" + |' shop.py
          && docker build -q -t shop.local/shop:2 . && docker push -q shop.local/shop:2
      until: 'work("laptop/push").image.contains("shop:2") && work("laptop/push").done'
      limit: 1m
      speed: 0.25
    after: {light: [registry]}

  - id: fetch
    do:
      terminal: docker -c server run -d --name shop2 -p 8081:8080 shop.local/shop:2
      speed: 0.25
    run:
      until: 'container("shop2").serves'
      limit: 1m
      speed: 1
    see: {right: a}
    after: {light: [server]}

  - id: same
    figures: ["browser http://server:8081/", layers registry server]
    predict:
      right: b
      outcomes:
        a: 'container("shop2").serves && !container("shop2").answer.contains("until 6")'
        b: 'container("shop2").answer.contains("until 6")'
        c: '!container("shop2").serves'
      beliefs: {a: [5]}
    run:
      acts:
        - >-
          sed -i 's/until 6/until 9/' shop.py
          && docker build -q -t shop.local/shop:2 . && docker push -q shop.local/shop:2
      for: 1m
      speed: 12
      stops:
        - id: pushed
          # Match this step's build and push, not the earlier ones.
          when: >-
            work("laptop/build").age <= seconds() && work("laptop/push").age <= work("laptop/build").age
            && work("laptop/push").done
          light: [registry]
    after: {light: [registry]}

  - id: update
    figures: ["browser http://server:8081/", layers registry server]
    do:
      terminal: >-
        docker -c server rm -f shop2
        && docker -c server run -d --pull always --name shop2 -p 8081:8080 shop.local/shop:2
    run:
      until: 'container("shop2").answer.contains("until 9")'
      limit: 1m
      speed: 1
    after: {light: [browser]}

  - id: orders
    figures: [layers server writable]
    run:
      acts: [docker -c server exec shop2 sh -c 'echo 3 pairs of shoes > /app/orders']
      until: 'container("shop2").files.size() > 0'
      limit: 10s
      speed: 1
    after: {light: [pod/shop2]}

  - id: gone
    figures: [layers server writable]
    predict:
      right: c
      outcomes:
        a: 'container("shop3").files.size() > 0'
        b: 'image("server/shop.local/shop:2").layers > 5'
        c: 'container("shop3").files.size() == 0 && image("server/shop.local/shop:2").layers <= 5'
      beliefs: {a: [4], b: [2]}
    do:
      terminal: >-
        docker -c server rm -f shop2
        && docker -c server run -d --name shop3 -p 8081:8080 shop.local/shop:2
    run:
      until: 'container("shop3").serves'
      limit: 1m
      speed: 1
    after: {light: [pod/shop3]}

  - id: told
    debrief: [build, start, line, same, gone]
    rule: {about: told/rule}

  - id: cart
    start: new
    lab: {scenario: ./two-programs.yaml}
    predict:
      right: c
      outcomes:
        a: 'work("server/pull").moved > 100'
        b: 'work("server/pull").moved > 1 && work("server/pull").moved <= 100'
        c: 'work("server/pull").moved <= 1'
    run:
      acts:
        - docker -c server run -q -d --name cart -p 8081:8080 shop.local/cart:1
      until: 'container("cart").serves'
      limit: 1m
      speed: 1
    after: {light: [server]}
    simplified: {}
