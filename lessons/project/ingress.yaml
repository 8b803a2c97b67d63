apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  ingressClassName: nginx
  rules:
    - host: ___
      http:
        paths:
          - path: ___
            pathType: ___
            backend:
              ___
