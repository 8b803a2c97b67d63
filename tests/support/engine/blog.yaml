# One of nearly everything that the Apps view shows.
apiVersion: v1
kind: Namespace
metadata: {name: blog}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: blog}
spec: {hard: {pods: "20", secrets: "1"}}
---
apiVersion: v1
kind: Secret
metadata: {name: db, namespace: blog}
stringData: {password: hunter2}
---
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: variables, namespace: blog}, data: {THEME: dark}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: folder, namespace: blog}, data: {a: one}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: file, namespace: blog}, data: {a: one, b: one}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front, namespace: blog}
spec:
  replicas: 2
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      containers:
        - name: app
          image: nginx:1.27
          envFrom: [{configMapRef: {name: variables}}]
          env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
          volumeMounts: [{name: folder, mountPath: /folder}, {name: file, mountPath: /etc/a, subPath: a}]
      volumes: [{name: folder, configMap: {name: folder}}, {name: file, configMap: {name: file}}]
---
apiVersion: v1
kind: Service
metadata: {name: front, namespace: blog}
spec: {type: NodePort, selector: {app: front}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: blog}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: blog}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: postgres
          image: postgres:16
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup, namespace: blog}
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: backup, image: "busybox:1.36", command: [echo, done]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: lock-db, namespace: blog}
spec:
  podSelector: {matchExpressions: [{key: app, operator: In, values: [db]}]}
  ingress: [{from: [{podSelector: {matchLabels: {app: front}}}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: nginx}
spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: edge}
spec:
  gatewayClassName: nginx
  listeners: [{name: http, port: 80, protocol: HTTP, hostname: split.local}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: split}
spec:
  parentRefs: [{name: edge}]
  rules: [{backendRefs: [{name: web, port: 80, weight: 3}, {name: cart, port: 80, weight: 1}]}]
