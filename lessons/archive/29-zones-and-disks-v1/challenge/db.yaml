apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 1
  serviceName: db
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: db
          image: postgres:18
          env: [{name: POSTGRES_USER, value: shop}, {name: POSTGRES_PASSWORD, value: open-sesame}]
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql}, {name: schema, mountPath: /docker-entrypoint-initdb.d}]
          resources:
            requests: {cpu: 500m}
      volumes: [{name: schema, configMap: {name: schema}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: zonal-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
