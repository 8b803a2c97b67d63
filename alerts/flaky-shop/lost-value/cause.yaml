lesson: helm-says-deployed
choices:
  pods: ["5", "6"]
# The home page has moved to a release. `web` still serves the orders.
setup:
  - helm install shop clusterlab/shop --set replicaCount={pods} --wait
  # The limit isn't one of the release's values, so an upgrade keeps it.
  - kubectl set resources deployment/shop-web --limits=cpu=130m
  - kubectl rollout status deployment/shop-web
  # The first revision has no limit, so going back to it would end the alert.
  - >-
    kubectl patch deployment shop-web -p '{"spec":{"revisionHistoryLimit":1}}'
  - >-
    kubectl patch ingress shop --type=json -p
    '[{"op":"add","path":"/spec/rules/0/http/paths/-","value":{"path":"/","pathType":"Exact","backend":{"service":{"name":"shop-web","port":{"number":80}}}}}]'
breaks: [helm upgrade shop clusterlab/shop --set image.tag=1.5]
# The next release puts the stored values back in force.
relapse: {after: [helm upgrade shop clusterlab/shop --reuse-values --force-conflicts], within: 1m}
remains: release("shop").status != "deployed" || release("shop").values.all(name, name == "image.tag")
intact:
  release: release("shop").status == "deployed"
  home-page: received("web", "shop.local/") == 0
answer: {objects: [Helm/shop, Deployment/shop-web]}
clues:
  release:
    - {printed: deployed shop-1.0.0}
    - {printed: "STATUS deployed REVISION #"}
    - {of: Deployment/shop-web, printed: managed-by Helm}
  now:
    - {of: Deployment/shop-web, field: spec.replicas}
    - {printed: image tag 1.5, by: values, without: replicaCount}
    - {printed: replicaCount 1, by: get}
  earlier:
    - {printed: "replicaCount {pods}", by: get}
    - {printed: "replicas {pods}", by: manifest}
    - {of: Deployment/shop-web, event: "from {pods} to 1"}
evidence: helm get values shop --revision 1
shortest: [kubectl get deployments, helm history shop, helm get values shop --revision 1, helm get values shop]
may_break:
  published helm.shop.local: The release had this host before the alert.
  drifted spec.replicas: Scaling by hand is a fair first step, and `relapse` shows that it doesn't last.
repair: ["helm upgrade shop clusterlab/shop --reuse-values --set replicaCount={pods}"]
also:
  - [helm rollback shop 1]
  - - kubectl scale deployment shop-web --replicas=8
    - helm upgrade shop clusterlab/shop --set image.tag=1.5,replicaCount={pods} --force-conflicts
lazy:
  - {lines: ["kubectl scale deployment shop-web --replicas={pods}"], loses: fixed}
  # kubectl now owns the replicas, so the rollback fails with a conflict.
  - {lines: [kubectl scale deployment shop-web --replicas=8, helm rollback shop], loses: intact}
  - {lines: [kubectl rollout undo deployment/shop-web], loses: restored}
  - {lines: [helm upgrade shop clusterlab/shop --reuse-values --set image.tag=1.4], loses: restored}
  - lines:
      - >-
        kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/3"}]'
    loses: intact
