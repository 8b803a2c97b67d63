alert: missing-orders
cause: dead-name-server
dns: {shop.local: shop}
before:
  - [kubectl annotate service db owner=platform]
  - [kubectl annotate httproute --all reviewed=today]
after:
  - [kubectl label service web team=shop --overwrite]
commands:
  - kubectl get <pods|services|deployments|gateways|httproutes|networkpolicies>
  - kubectl get <pods|deployments> -n kube-system
  - kubectl logs <deploy/web|db-0> --tail=5
  - curl -i shop.local/<|orders>
  - kubectl exec deploy/web -- nslookup <db|cart|pay>.default.svc.cluster.local
  - kubectl scale <deployment web|statefulset db|deployment coredns -n kube-system> --replicas=<1|2|3>
  - kubectl <diff|apply> -f shop.yaml
