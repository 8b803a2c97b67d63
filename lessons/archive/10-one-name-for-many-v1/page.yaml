apiVersion: v1
kind: Service
metadata:
  name: page
spec:
  selector:
    app: pages
  ports:
    - port: 80
      targetPort: 80
