# A small shop with a raffle. The raffle pod is alone on worker-1, so its IP address is always 10.244.11.2.
load: {shop.local/: 40, shop.local/cart: 20, shop.local/pay: 20}
images:
  - name: ghcr.io/shop/page
    base: alpine
    programs: curl
    ports: 8080
    log: page is listening on port ${port}
    pages:
      /: {body: "${hostname}: Welcome to the raffle!\n"}
      /ready: {body: ok, is_health_check: true}
  - name: ghcr.io/shop/tickets
    base: alpine
    programs: curl
    ports: 9000
    log: tickets is listening on port ${port}
    creates:
      /shared/prize.txt: "Ticket number 100 wins a bicycle.\n"
    pages:
      /: {body: "${hostname}: ticket number ${requests}.\n"}
placement:
  default/raffle: [worker-1]
  default/web: [worker-2]
  default/cart: [worker-4]
  ingress-nginx/ingress-nginx-controller: [worker-2, worker-4]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: raffle, labels: {app: raffle}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: raffle}}
    template:
      metadata: {labels: {app: raffle}}
      spec:
        containers:
          - name: page
            image: ghcr.io/shop/page:1.0
            ports: [{containerPort: 8080}]
            resources: {requests: {cpu: 100m, memory: 64Mi}}
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
            volumeMounts: [{name: shared, mountPath: /shared}]
          - name: tickets
            image: ghcr.io/shop/tickets:1.0
            ports: [{containerPort: 9000}]
            resources: {requests: {cpu: 100m, memory: 64Mi}}
            volumeMounts: [{name: shared, mountPath: /shared}]
        volumes: [{name: shared, emptyDir: {}}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
