apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: own
spec:
  ingressClassName: nginx
  rules:
    - host: raffle.local
      http:
        paths:
          - path: /page
            pathType: Prefix
            backend:
              service:
                name: page
                port:
                  number: 8080
