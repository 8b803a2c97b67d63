# The default lab: a small shop on four workers.
#
# The shop fits on three workers, but not on two. worker-3 runs the most pods, including the only
# replica of `pay` and the bare pod `report`, but no ingress controller. Powering it off shows
# three different outcomes at once.
title: A small shop
controlPlane: [{zone: a}, {zone: b}, {zone: a}]
workers:
  - {zone: a}
  - {zone: b}
  - {zone: a}
  - {zone: b}
worker: {cpu: "2", memory: 4Gi}
controlPlaneNode: {cpu: "2", memory: 4Gi}
# With ingress-nginx's default of 5 s, customers would give up before their request to a dead node is retried.
settings: {proxy_connect_timeout_s: 1}
load:
  shop.local/: 410
  shop.local/cart: 195
  shop.local/pay: 42
placement:
  default/web: [worker-1, worker-1, worker-2, worker-2, worker-3, worker-4]
  default/cart: [worker-3, worker-3, worker-4, worker-1]
  default/pay: [worker-3]
  default/report: [worker-3]
  kube-system/coredns: [worker-2, worker-4]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-4]
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: ingress-nginx, labels: {kubernetes.io/metadata.name: ingress-nginx}}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: kube-proxy, namespace: kube-system}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: kindnet, namespace: kube-system}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: coredns, namespace: kube-system}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: ingress-nginx, namespace: ingress-nginx}
  ---
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: kube-proxy, namespace: kube-system, labels: {k8s-app: kube-proxy}}
  spec:
    selector: {matchLabels: {k8s-app: kube-proxy}}
    template:
      metadata: {labels: {k8s-app: kube-proxy}}
      spec:
        hostNetwork: true
        priorityClassName: system-node-critical
        priority: 2000001000
        serviceAccountName: kube-proxy
        tolerations: [{operator: Exists}]
        containers:
          - name: kube-proxy
            image: registry.k8s.io/kube-proxy:v1.36.2
            command: [/usr/local/bin/kube-proxy, --config=/var/lib/kube-proxy/config.conf]
  ---
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: kindnet, namespace: kube-system, labels: {app: kindnet}}
  spec:
    selector: {matchLabels: {app: kindnet}}
    template:
      metadata: {labels: {app: kindnet}}
      spec:
        hostNetwork: true
        priorityClassName: system-node-critical
        priority: 2000001000
        tolerations: [{operator: Exists}]
        serviceAccountName: kindnet
        containers:
          - name: kindnet-cni
            image: registry.k8s.io/networking/kindnet:v1.10.0
            resources: {requests: {cpu: 100m, memory: 50Mi}, limits: {cpu: 100m, memory: 50Mi}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec:
    replicas: 2
    strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 25%}}
    selector: {matchLabels: {k8s-app: kube-dns}}
    template:
      metadata: {labels: {k8s-app: kube-dns}}
      spec:
        priorityClassName: system-cluster-critical
        priority: 2000000000
        serviceAccountName: coredns
        tolerations:
          - {key: CriticalAddonsOnly, operator: Exists}
          - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
        nodeSelector: {kubernetes.io/os: linux}
        containers:
          - name: coredns
            image: registry.k8s.io/coredns/coredns:v1.13.1
            resources: {requests: {cpu: 100m, memory: 70Mi}, limits: {memory: 170Mi}}
            ports: [{containerPort: 53, name: dns, protocol: UDP}, {containerPort: 53, name: dns-tcp}]
            readinessProbe: {httpGet: {path: /ready, port: 8181}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: kube-dns, namespace: kube-system, labels: {k8s-app: kube-dns}}
  spec:
    clusterIP: 10.96.0.10
    selector: {k8s-app: kube-dns}
    ports:
      - {name: dns, port: 53, protocol: UDP, targetPort: 53}
      - {name: dns-tcp, port: 53, targetPort: 53}
      - {name: metrics, port: 9153, targetPort: 9153}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: kubernetes, namespace: default, labels: {component: apiserver, provider: kubernetes}}
  spec:
    clusterIP: 10.96.0.1
    ports: [{name: https, port: 443, targetPort: 6443}]
  ---
  apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata:
    name: nginx
    annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
  spec: {controller: k8s.io/ingress-nginx}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ingress-nginx-controller
    namespace: ingress-nginx
    labels: {app.kubernetes.io/name: ingress-nginx}
  spec:
    replicas: 2
    selector: {matchLabels: {app.kubernetes.io/name: ingress-nginx}}
    template:
      metadata: {labels: {app.kubernetes.io/name: ingress-nginx}}
      spec:
        serviceAccountName: ingress-nginx
        containers:
          - name: controller
            image: registry.k8s.io/ingress-nginx/controller:v1.15.0
            resources: {requests: {cpu: 100m, memory: 90Mi}}
            ports: [{containerPort: 80, name: http}, {containerPort: 443, name: https}]
            readinessProbe: {httpGet: {path: /healthz, port: 10254}, initialDelaySeconds: 10}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 6
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 4
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay, labels: {app: pay}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/pay:1.4
            resources: {requests: {cpu: 250m, memory: 256Mi}, limits: {cpu: 325m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: report, labels: {app: report}}
  spec:
    containers:
      - name: report
        image: shop.local/report:1.4
        resources: {requests: {cpu: 100m, memory: 128Mi}}
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web, labels: {app: web}}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart, labels: {app: cart}}
  spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: pay, labels: {app: pay}}
  spec: {selector: {app: pay}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /cart, pathType: Prefix, backend: {service: {name: cart, port: {number: 80}}}}
            - {path: /pay, pathType: Prefix, backend: {service: {name: pay, port: {number: 80}}}}
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
