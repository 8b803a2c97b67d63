# The steps of the final project. The text is in en.md and ko.md, and docs/lessons.md explains the format.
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
    say: {}

  - id: your-turn
    view: nodes
    shows: [users, ingress, services, queue]
    challenge:
      speed: 4
      hints_done:
        - 'pushed("shop.local/shop:1")'
        - 'pods("shop").exists(p, p.reserved > 0 && p.node != "")'
        - 'request("http://shop.local/").code == 200'
    rule: {about: route/after}
    simplified: {}
