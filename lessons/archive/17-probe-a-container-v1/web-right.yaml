apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: shop.local/v2/web:2.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: 8080
          periodSeconds: 5
