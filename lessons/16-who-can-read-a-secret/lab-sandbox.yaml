# The same shop, but Mina may only run pods in the namespace sandbox.
load: {shop.local/: 15, shop.local/orders: 10}
placement:
  default/web: [worker-1, worker-2]
files:
  peek.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: peek
    spec:
      restartPolicy: Never
      containers:
        - name: peek
          image: busybox
          command: [printenv, PASSWORD]
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db}
  type: Opaque
  data: {password: Ymx1ZS10ZWFwb3QtNDI=}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/v2/web:2.0
            envFrom: [{configMapRef: {name: shop}}]
            env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
            readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: sandbox}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: developer, namespace: sandbox}
  rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, create, patch, delete]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: mina, namespace: sandbox}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: developer}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mina}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: developer}
  rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: mina}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: developer}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: mina}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: bill, namespace: sandbox, labels: {app: bill}}
  spec:
    containers:
      - name: bill
        image: busybox
        command: [sleep, infinity]
        env: [{name: CARD_API, valueFrom: {secretKeyRef: {name: payments, key: token}}}]
