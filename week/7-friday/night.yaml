alert: cant-pay
cause: selector-typo
before:
  - [kubectl annotate ingress pay owner=platform]
after:
  - [kubectl label service web team=shop]
commands:
  - kubectl get <services|deployments|ingress|pods --show-labels>
  - kubectl describe <service|deployment> <web|cart|pay>
  - kubectl set selector service <web|cart|pay> app=<web|cart|pay>
  - kubectl <diff|apply> -f shop.yaml
