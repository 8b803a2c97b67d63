alert: cant-pay
cause: selector-typo
before:
  - [kubectl annotate ingress pay owner=platform]
after:
  - [kubectl label service web team=shop]
suspects: [Ingress/pay, Service/web, Service/cart, Service/pay, Deployment/web, Deployment/cart, Deployment/pay]
commands:
  - kubectl get <services|deployments|ingress|pods --show-labels>
  - kubectl describe <service|deployment> <web|cart|pay>
  - kubectl set selector service <web|cart|pay> app=<web|cart|pay>
  - kubectl <diff|apply> -f shop.yaml
