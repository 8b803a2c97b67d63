apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: own
spec:
  ingressClassName: nginx
  tls:
    - hosts: [raffle.local]
      secretName: raffle-cert
  rules:
    - host: raffle.local
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: page
                port:
                  number: 80
