# An engineer's own service: an API and a worker that the lab doesn't know, with a database and a queue.
apiVersion: v1
kind: Namespace
metadata: {name: billing}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: billing}
data:
  DB_HOST: postgres
  DB_PORT: "5432"
  ALLOWED_HOSTS: invoices,localhost
  ADMIN_EMAIL: ops@acme
  STRIPE_URL: https://api.stripe.com/v1
  SMTP_HOST: smtp.sendgrid.net
  UPLOADS_URL: s3://invoices/uploads
  OTEL_EXPORTER_OTLP_ENDPOINT: http://otel-collector:4317
---
apiVersion: v1
kind: Secret
metadata: {name: secrets, namespace: billing}
stringData:
  QUEUE_URL: redis://app:p@ss@redis.default:6379/0
  DB_PASSWORD: hunter@two
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: billing}
spec:
  replicas: 2
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      containers:
        - name: api
          image: ghcr.io/acme/invoices:1.8.2
          ports: [{containerPort: 8000}]
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: secrets}}]
          resources: {requests: {cpu: 200m}, limits: {cpu: 500m, memory: 256Mi}}
          readinessProbe: {httpGet: {path: /, port: 8000}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /, port: 8000}, initialDelaySeconds: 60}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker, namespace: billing}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      containers:
        - name: worker
          image: ghcr.io/acme/invoices:1.8.2
          command: [sh, -c, "./migrate && exec celery worker"]
          envFrom: [{secretRef: {name: secrets}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: billing}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-2}
      containers:
        - name: postgres
          image: postgres:16
          env: [{name: POSTGRES_PASSWORD, value: secret}]
          ports: [{containerPort: 5432}]
---
apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: billing}
spec: {clusterIP: None, selector: {app: postgres}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis, namespace: default}
spec:
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      containers: [{name: redis, image: "redis:7"}]
---
apiVersion: v1
kind: Service
metadata: {name: redis, namespace: default}
spec: {selector: {app: redis}, ports: [{port: 6379}]}
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: billing}
spec:
  selector: {app: api}
  ports: [{name: http, port: 80, targetPort: 8000}, {name: metrics, port: 9090}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: api, namespace: billing}
spec:
  ingressClassName: nginx
  rules:
    - host: invoices.example.org
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]
