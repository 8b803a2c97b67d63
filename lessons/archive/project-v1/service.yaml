apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: ___
  ports:
    - port: 80
      targetPort: ___
