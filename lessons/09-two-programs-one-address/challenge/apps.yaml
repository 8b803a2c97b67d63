empty: true
images:
  - name: ghcr.io/shop/page
    base: alpine
    programs: curl
    ports: 8080
    pages:
      /: {body: "Welcome to the raffle!\n"}
  - name: ghcr.io/shop/tickets
    base: alpine
    programs: curl
    ports: 9000
    creates:
      /shared/prize.txt: "Ticket number 3 wins a bicycle.\n"
    pages:
      /: {body: "ticket number ${requests}\n"}
# Recreate keeps old and new pods from crowding the picture together.
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 3
    strategy: {type: Recreate}
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: web
            image: shop.local/web:1.4
          - name: tickets
            image: ghcr.io/shop/tickets:1.0
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: raffle}
  spec:
    replicas: 2
    strategy: {type: Recreate}
    selector: {matchLabels: {app: raffle}}
    template:
      metadata: {labels: {app: raffle}}
      spec:
        terminationGracePeriodSeconds: 1
        volumes: [{name: shared, emptyDir: {}}]
        containers:
          - name: page
            image: ghcr.io/shop/page:1.0
            volumeMounts: [{name: shared, mountPath: /shared}]
