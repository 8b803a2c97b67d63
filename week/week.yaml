# What all days share. {images}, {cpus}, {limits} and {reports} come from the day's known good shop.
lab: {adds: ./cluster.yaml}
apps: [web, cart, pay]
traffic:
  - load 90/s http://shop.local/
  - load 40/s http://shop.local/cart
  - load 30/s http://shop.local/pay
rules:
  nodes:
    throughout: true
    expect: >-
      nodes().filter(n, n.name.startsWith("worker-")).size() == 4
      && !objects("Pod", "app").exists(p, has(p.spec.nodeName) && !p.spec.nodeName.startsWith("worker-"))
    near:
      count: nodes().filter(n, n.name.startsWith("worker-")).size() != 4
      control-plane: "true"
  # One report may wait, because the free room can be split between workers through nobody's fault.
  owner:
    expect: >-
      {images}.all(name, objects("Deployment").exists(d, d.metadata.name == name
      && d.spec.template.spec.containers.exists(c, c.name == name)))
      && objects("Pod", "app").all(p, !(p.metadata.labels.app in {images})
      || p.spec.containers.exists(c, c.image == {images}[p.metadata.labels.app]
      && c.resources.requests.cpu == {cpus}[p.metadata.labels.app]
      && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == {limits}[p.metadata.labels.app]))
      && objects("Pod", "app=report").size() >= {reports}
      && objects("Pod", "app=report").filter(p, p.status.phase != "Running").size() <= 1
    unchanged:
      - 'objects("Ingress", "", "").map(i, [i.spec, i.metadata.annotations])'
      - '["web", "cart", "pay"].map(name, service(name).selector)'
    near:
      renamed: >-
        !{images}.all(name, objects("Deployment").exists(d, d.metadata.name == name
        && d.spec.template.spec.containers.exists(c, c.name == name)))
      image: >-
        objects("Pod", "app").exists(p, p.metadata.labels.app in {images}
        && !p.spec.containers.exists(c, c.image == {images}[p.metadata.labels.app]))
      cpu: >-
        objects("Pod", "app").exists(p, p.metadata.labels.app in {images}
        && !p.spec.containers.exists(c, has(c.resources) && has(c.resources.requests) && has(c.resources.requests.cpu)
        && c.resources.requests.cpu == {cpus}[p.metadata.labels.app]
        && has(c.resources.limits) && has(c.resources.limits.cpu) && c.resources.limits.cpu == {limits}[p.metadata.labels.app]))
      reports: >-
        objects("Pod", "app=report").size() < {reports}
        || objects("Pod", "app=report").filter(p, p.status.phase != "Running").size() > 1
      changed: "true"
    values:
      wanted: >-
        {images}[objects("Pod", "app").filter(p, p.metadata.labels.app in {images}
        && !p.spec.containers.exists(c, c.image == {images}[p.metadata.labels.app]))[0].metadata.labels.app]
