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
    request_log: gave out ticket ${requests}
    pages:
      /: {body: "ticket number ${requests}\n"}
  - name: ghcr.io/shop/prize
    base: alpine
    ports: 9100
    creates:
      /shared/prize.txt: "Ticket number 3 wins a bicycle.\n"
# Recreate keeps old and new pods from crowding the picture together.
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: tickets}
  data: {page: ""}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: raffle}
  spec:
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
            volumeMounts: [{name: shared, mountPath: /prizes}]
          - name: tickets
            image: ghcr.io/shop/tickets:1.0
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: prize}
  spec:
    selector: {matchLabels: {app: prize}}
    template:
      metadata: {labels: {app: prize}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: prize
            image: ghcr.io/shop/prize:1.0
