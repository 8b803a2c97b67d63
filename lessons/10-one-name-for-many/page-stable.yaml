apiVersion: v1
kind: Service
metadata:
  name: page
spec:
  selector:
    app: page
    track: stable
  ports:
    - port: 80
      targetPort: 8080
