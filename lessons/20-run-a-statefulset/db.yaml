apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 1
  serviceName: db-pods
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: postgres
          image: postgres:18.0
          envFrom:
            - secretRef: {name: db}
          readinessProbe:
            tcpSocket: {port: 5432}
            initialDelaySeconds: 5
            periodSeconds: 5
          volumeMounts:
            - name: schema
              mountPath: /docker-entrypoint-initdb.d
            - name: data
              mountPath: /var/lib/postgresql
      volumes:
        - name: schema
          configMap: {name: schema}
  volumeClaimTemplates:
    - metadata:
        name: ___
      spec:
        accessModes: [___]
        resources:
          requests:
            storage: ___
