apiVersion: v1
kind: Service
metadata:
  name: ___
spec:
  selector:
    app: ___
  ports:
    - port: 5432
