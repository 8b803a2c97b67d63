# Each worker has one caller. The label proxy=off keeps kube-proxy off a node, because the kubelet would restart a killed one.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
placement:
  default/cart: [worker-2, worker-2]
manifests: |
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
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{key: proxy, operator: NotIn, values: ["off"]}]
        containers:
          - name: kube-proxy
            image: registry.k8s.io/kube-proxy:v1.36.2
            command: [/usr/local/bin/kube-proxy, --config=/var/lib/kube-proxy/config.conf]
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
        nodeSelector: {kubernetes.io/hostname: worker-1}
        containers:
          - name: web
            image: shop.local/web:1.4
            ports: [{containerPort: 8080}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: report, labels: {app: report}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: report}}
    template:
      metadata: {labels: {app: report}}
      spec:
        nodeSelector: {kubernetes.io/hostname: worker-2}
        containers:
          - name: report
            image: shop.local/report:1.4
            ports: [{containerPort: 8080}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 1}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart, labels: {app: cart}}
  spec: {clusterIP: 10.96.0.50, selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
