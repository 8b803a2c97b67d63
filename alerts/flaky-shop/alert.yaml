order: 7
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
setup:
  - curl -d 'item=mug&name=Mina' shop.local/orders
routes: [shop.local/, shop.local/cart, shop.local/pay, shop.local/orders]
symptom: >-
  ["shop.local/", "shop.local/cart", "shop.local/pay", "shop.local/orders"].exists(route, failing(route) > 0 || latency(route) >= 200)
restored: >-
  ["shop.local/", "shop.local/cart", "shop.local/pay", "shop.local/orders"].all(route, answers(route) && latency(route) < 200)
innocent:
  - [kubectl label configmap shop team=storefront]
  - [kubectl annotate service pay owner=payments]
  - [kubectl label statefulset db backup=nightly]
  - [kubectl annotate cronjob housekeeping owner=platform]
  - [kubectl set image deployment/booking booking=shop.local/v2/booking:2.1]
commands:
  - kubectl get <pods|deployments|services|endpointslices|configmaps|cronjobs|jobs|nodes>
  - kubectl get pods <-o wide|--show-labels>
  - kubectl get events --field-selector type=Warning
  - kubectl top <pods|nodes>
  - kubectl describe <deployment |pods -l app=><web|cart|pay|booking>
  - kubectl describe <service cart|service pay|configmap shop|configmap booking|cronjob housekeeping|ingress shop|deployment shop-web>
  - kubectl describe node worker-<1|2|3|4>
  - kubectl logs -l app=<web|cart|pay|booking|db> --prefix --tail=3
  - curl -i shop.local/<|cart|pay|orders>
  - ssh worker-<1|2|3|4> <df -h|du -ah /var/log/booking|du -h -d 1 /var/log|truncate -s 0 /var/log/booking/app.log>
  - kubectl rollout <history|undo|restart> deployment/<web|cart|pay|booking>
  - kubectl scale deployment <web|cart|pay> --replicas=<1|2|3|4>
  - kubectl scale deployment shop-web --replicas=<2|5|6>
  - helm <list|status shop|history shop|show values clusterlab/shop>
  - helm rollback shop <1|2> <|--force-conflicts>
  - helm get values shop <|--revision 1|--revision 2>
  - helm upgrade shop clusterlab/shop <|--reuse-values >--set <image.tag=1.4|replicaCount=2|replicaCount=5|replicaCount=6> <|--force-conflicts>
  - kubectl set image deployment/pay pay=shop.local/v3/pay:<3.0|3.1|3.2>
  - kubectl set resources deployment/<web|cart|pay> --limits=<cpu=500m|memory=1Gi>
  - kubectl set selector service <cart|pay> app=<cart|pay>
  - kubectl exec db-0 -- psql -U shop -c "ALTER USER shop PASSWORD 'open-sesame'"
  - >-
    kubectl patch configmap shop -p '{"data":{<"CART_URL":"http://cart"|"PAY_URL":"http://pay"|"DB_HOST":"db">}}'
  - >-
    kubectl patch configmap booking -p '{"data":{"LOG_LEVEL":"<info|debug>"}}'
  - >-
    kubectl patch cronjob housekeeping -p '{"spec":{"suspend":<true|false>}}'
