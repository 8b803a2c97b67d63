apiVersion: v1
kind: Service
metadata:
  name: page
spec:
  type: NodePort
  selector:
    app: page
  ports:
    - port: 80
      targetPort: 8080
      nodePort: 30080
