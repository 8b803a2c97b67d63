apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, annotations: {clusterlab/accept-outage: all}}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      containers:
        - name: postgres
          image: postgres:17
          # Each web server can open 48 connections, and an update runs a third one for a while.
          args: [-c, max_connections=250]
          env:
            - {name: POSTGRES_USER, value: clusterlab}
            - {name: POSTGRES_DB, value: clusterlab}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: secrets, key: PGPASSWORD}}}
            # A new volume may contain lost+found, and Postgres needs an empty directory.
            - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
          resources: {requests: {cpu: 250m, memory: 512Mi}}
          readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1, -U, clusterlab]}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts: [{name: database, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: database}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: postgres}
spec:
  selector: {app: postgres}
  ports: [{port: 5432}]
