apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: raffle
spec:
  ingressClassName: nginx
  rules:
    - host: ___
      http:
        paths:
          - path: ___
            pathType: ___
            backend:
              service:
                name: ___
                port:
                  number: 80
