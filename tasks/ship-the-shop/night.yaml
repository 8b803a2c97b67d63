alert: cant-pay
cause: wrong-port
routes: [shop.local/]
symptom: failing("shop.local/") > 0
restored: answers("shop.local/")
before:
  - [kubectl annotate ingress shop owner=platform]
  - [kubectl set image deployment/cart cart=shop.local/v2/cart:2.1]
after:
  - [kubectl label service web team=shop --overwrite]
commands:
  - kubectl get <pods|services|deployments|endpointslices>
  - kubectl describe <service|deployment> <web|cart|pay>
  - kubectl logs deploy/<web|cart|pay> --tail=5
  - curl -i shop.local/
  - kubectl exec deploy/web -- <curl -sS|nslookup> <cart|pay>
  - >-
    kubectl patch service <web|cart|pay> -p '{"spec":{"ports":[{"port":80,"targetPort":<80|8080|9000>}]}}'
  - kubectl <diff|apply> -f shop.yaml
