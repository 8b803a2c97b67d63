apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    ___
  ports:
    - port: 80
      ___
