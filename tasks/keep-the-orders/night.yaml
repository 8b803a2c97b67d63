alert: missing-orders
cause: vanished-orders
is_served: true
dns: {shop.local: shop}
before:
  - [kubectl annotate service db owner=shop-team --overwrite]
  - [kubectl set image deployment/cart cart=shop.local/v2/cart:2.1]
after:
  - [kubectl label cronjob report team=shop --overwrite]
commands:
  - kubectl get <pods|deployments|statefulsets|services|pvc|cronjobs>
  - kubectl describe <deployment web|statefulset db|service db|pvc>
  - kubectl logs <deploy/web|db-0> --tail=5
  - curl shop.local/<|orders>
  - kubectl exec db-0 -- <ls /var/lib/postgresql|psql -U shop -c 'SELECT * FROM orders'>
  - kubectl rollout <history|undo|restart> <deployment/web|statefulset/db>
  - kubectl <diff|apply> -f shop.yaml
