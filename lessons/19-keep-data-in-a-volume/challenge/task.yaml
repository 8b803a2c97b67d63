topic: workloads
level: medium
kind: build
minutes: 5
lab: {scenario: shop-v2, adds: ./shop.yaml}
choices:
  size: [2Gi, 3Gi, 5Gi]
files: [claim.yaml, db.yaml]
setup:
  - kubectl apply -f db.yaml
healthy: [db, web]
checks:
  claim:
    points: 1
    expect: objects("pvc").exists(c, c.status.phase == "Bound" && quantity(c.spec.resources.requests.storage) == quantity("{size}"))
    within: 5s
    near:
      missing: objects("pvc").size() == 0
      pending: objects("pvc").exists(c, c.status.phase == "Pending")
  pod:
    points: 1
    do: [wait 5s, &order curl -d item=mug shop.local/orders, wait 3s, kubectl delete pod -l app=db, wait 10s]
    expect: &kept answers("shop.local/orders") && request("http://shop.local/orders").body.contains("#")
    within: 20s
    near:
      lost: &lost request("http://shop.local/orders").body.contains("No orders")
  node:
    points: 1
    do: [wait 5s, *order, wait 3s, power-off pod/db, wait 6m]
    expect: *kept
    within: 1m
    near:
      lost: *lost
      local: >-
        object("Deployment", "db").spec.template.spec.volumes.exists(v,
        has(v.persistentVolumeClaim) && object("pvc", v.persistentVolumeClaim.claimName).spec.storageClassName == "standard")
      zonal: >-
        object("Deployment", "db").spec.template.spec.volumes.exists(v,
        has(v.persistentVolumeClaim) && object("pvc", v.persistentVolumeClaim.claimName).spec.storageClassName == "zonal-disk")
result:
  do:
    - for name in Ana Ben Cleo; do curl -d item=mug -d name=$name shop.local/orders; done
    - kubectl delete pod -l app=db
    - wait 30s
  measure: >-
    ["Ana", "Ben", "Cleo"].filter(name, request("http://shop.local/orders").body.contains(name)).size()
  better: higher
solution:
  - &claim |-
    cat > claim.yaml <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      storageClassName: nfs-csi
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: {size}
    EOF
  - &mount "sed -i 's/emptyDir.*/persistentVolumeClaim: {claimName: orders}/' db.yaml"
  - &apply kubectl apply -f claim.yaml -f db.yaml
also:
  - [*claim, sed -i s/Once/Many/ claim.yaml, *mount, *apply]
partial:
  local-disk:
    earns: [claim, pod]
    do: [*claim, sed -i s/nfs-csi/standard/ claim.yaml, *mount, *apply]
    says: {node: local}
  unused-claim:
    earns: [claim]
    do: [*claim, *apply]
    says: {pod: lost}
