alert: cant-pay
cause: too-much-access
routes: [shop.local/]
symptom: failing("shop.local/") > 0
restored: answers("shop.local/")
dns: {shop.local: shop}
before:
  - [kubectl annotate service db owner=shop-team --overwrite]
  - [kubectl set image deployment/cart cart=shop.local/v2/cart:2.1]
after:
  - [kubectl label service web team=shop --overwrite]
commands:
  - kubectl get <pods|services|deployments|endpointslices|rolebindings -o wide>
  - kubectl describe <deployment web|deployment pay|service pay|rolebinding deployers>
  - kubectl logs deploy/<web|cart|pay> --tail=5
  - kubectl exec deploy/web -- <curl -sS|nslookup> <cart|pay>
  - kubectl scale deployment <web|cart|pay> --replicas=<1|2|3>
  - kubectl <diff|apply> -f shop.yaml
