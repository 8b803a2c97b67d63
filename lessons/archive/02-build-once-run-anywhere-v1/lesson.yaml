# The steps of this lesson. The text is in en.md and ko.md; docs/lessons.md describes the format.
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
controls:
  flask:
    kind: switch
    value: file("Dockerfile").contains("flask")
    runs:
      "on": [&add-flask "sed -i '1a RUN pip install flask' Dockerfile"]
      "off": [sed -i '/flask/d' Dockerfile]
  python:
    kind: switch
    value: file("Dockerfile").contains("FROM python")
    runs:
      "on": [&add-python "sed -i 's/FROM .*/FROM python:3.13-slim/' Dockerfile"]
      "off": [sed -i 's/FROM .*/FROM debian/' Dockerfile]
  try:
    kind: button
    run: [&try "docker rm -f shop; docker build -q -t shop . && docker run -d --name shop -p 8080:8080 shop"]
  replace:
    kind: button
    run:
      - &pull docker -c server pull shop.local/shop:1
      - &remove docker -c server rm -f shop
      - &run docker -c server run -d --name shop -p 8080:8080 shop.local/shop:1
  push:
    kind: button
    run: [&push docker push shop.local/shop:1]
  build:
    kind: button
    run: [&build docker build -t shop.local/shop:1 .]
  restart:
    kind: button
    run: [&restart docker -c server restart -t 0 shop]

steps:
  - id: pack
    start: new
    lab: {scenario: ./only-code.yaml}
    figures: [layers dockerfile image, "browser http://laptop:8080/ compact"]
    controls: [flask, python, try]
    do:
      speed: 4
      goal: 'containers("").exists(c, c.serves)'
      holds: 2s
      near:
        no-installer: 'file("Dockerfile").contains("flask") && !file("Dockerfile").contains("FROM python")'
        no-python: '8080 in container("shop").ports && !file("Dockerfile").contains("FROM python")'
        no-flask: 'containers("").exists(c, c.exit_code == 1) && !file("Dockerfile").contains("flask")'
      solution: [*add-python, *add-flask, *try]
      also:
        - [*try, *add-flask, *add-python, *try]
      half:
        no-installer: [*add-flask]
        no-python: [*try]
        no-flask: [*add-python, *try]
    after: {light: [image]}

  - id: review
    start: new
    figures: [layers page]
    recall: {right: b, about: container-or-virtual-machine/race/after}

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

  - id: serve
    figures: ["browser http://server:8080/ later", layers registry server]
    predict:
      right: b
      outcomes:
        a: 'container("server/shop").status == "exited"'
        b: 'container("server/shop").serves'
        c: '!container("server/shop").exists'
      beliefs: {a: [2]}
    do:
      control: terminal
      goal: 'container("server/shop").serves && 8080 in container("server/shop").ports'
      near:
        no-port: 'container("server/shop").running && !(8080 in container("server/shop").ports)'
        no-name: 'containers("server").exists(c, c.name != "shop")'
        on-laptop: 'containers("laptop").size() > 0 && containers("server").size() == 0'
      solution: [*run]
      also:
        - [*pull, *run]
      half:
        no-port: [docker -c server run -d --name shop shop.local/shop:1]
        no-name: [docker -c server run -d -p 8080:8080 shop.local/shop:1]
        on-laptop: [docker run -d --name shop -p 8080:8080 shop.local/shop:1]
    after: {light: [browser]}

  - id: hours
    figures: &live ["browser http://server:8080/", layers registry server]
    run:
      acts:
        - sed -i 's|return |return "<mark>Open until 9</mark>" + |' shop.py
      for: 1s
      speed: 1

  - id: ship
    figures: *live
    controls: [replace, push, build]
    predict:
      right: b
      outcomes:
        a: 'work("server/pull").layers > 2'
        b: 'work("server/pull").layers <= 1'
        c: 'work("server/pull").layers == 2'
    do:
      goal: 'container("server/shop").serves && container("server/shop").answer.contains("until 9")'
      near:
        pushed: >-
          work("laptop/build").age <= seconds() && work("laptop/push").done
          && work("laptop/push").age <= seconds() && work("laptop/push").layers == 1
          && container("server/shop").serves
        built: 'image("laptop/shop.local/shop:1").id != image("server/shop.local/shop:1").id'
        unchanged: 'work("server/pull").layers == 0 || work("laptop/push").layers == 0'
      progress: [pushed, built]
      solution: [*build, *push, *pull, *remove, *run]
      also:
        - [*push, *remove, *run, *build, *push, *remove, *pull, *run]
      half:
        pushed: [*build, *push]
        built: [*build]
        unchanged: [*pull, *remove, *run]
    after: {light: [browser]}

  - id: sale
    figures: [layers server writable]
    run:
      acts: [docker -c server exec shop sh -c 'echo 3 pairs of shoes > /app/orders']
      for: 1s
      speed: 1

  - id: lose
    figures: [layers server writable]
    controls: [restart, build, replace]
    do:
      goal: 'container("server/shop").serves && container("server/shop").files.size() == 0'
      solution: [*remove, *run]
      also:
        - [*restart, *pull, *remove, *run]
      half:
        restarted: [*restart]
    after: {light: [pod/shop]}

  - id: told
    rule: {about: told/rule}

  - id: your-turn
    challenge:
      hints_done:
        - 'file("Dockerfile").contains("{library}")'
        - 'file("Dockerfile").contains("{library}") && pushed("shop.local/menu:{tag}")'

  - id: cart
    optional: true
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
