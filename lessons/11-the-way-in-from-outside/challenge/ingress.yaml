apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: store
spec:
  ingressClassName: nginx
  rules:
    - host: ___
      http:
        paths:
          - path: ___
            pathType: Prefix
            backend:
              service:
                name: site
                port:
                  number: 80
          - path: ___
            pathType: ___
            backend:
              service:
                name: ___
                port:
                  number: ___
