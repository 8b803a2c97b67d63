apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {app}
spec:
  replicas: 2
  serviceName: {service}
  selector:
    matchLabels: {app: {app}}
  template:
    metadata:
      labels: {app: {app}}
    spec:
      containers:
        - name: store
          image: nginx:1.27
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes: [{name: data, emptyDir: {}}]
  # volumeClaimTemplates:
  #   - metadata: {name: logs}
  #     spec:
  #       accessModes: [ReadWriteOnce]
  #       resources:
  #         requests: {storage: 2Gi}
# ---
# apiVersion: v1
# kind: Service
# metadata: {name: brokers}
# spec:
#   clusterIP: None
#   selector: {app: queue}
#   ports: [{port: 5672}]
