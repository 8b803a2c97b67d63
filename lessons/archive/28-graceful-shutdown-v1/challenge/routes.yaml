apiVersion: v1
kind: Service
metadata: {name: {app}}
spec: {selector: {app: {app}}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  annotations: {nginx.ingress.kubernetes.io/proxy-next-upstream: "off"}
spec:
  ingressClassName: nginx
  rules:
    - host: shop.local
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {app}, port: {number: 80}}}}
