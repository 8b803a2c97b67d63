apiVersion: v1
kind: Service
metadata:
  name: db-pods
spec:
  clusterIP: None
  selector:
    app: db
  ports:
    - port: 5432
