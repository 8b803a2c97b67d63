apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: raffle
spec:
  ingressClassName: nginx
  rules:
    - host: shop.local
      http:
        paths:
          - path: /raffle
            pathType: Prefix
            backend:
              service:
                name: page
                port:
                  number: 80
