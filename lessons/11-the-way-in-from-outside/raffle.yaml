apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: raffle
spec:
  ingressClassName: ___
  rules:
    - host: ___
      http:
        paths:
          - path: ___
            pathType: Prefix
            backend:
              service:
                name: ___
                port:
                  number: 80
