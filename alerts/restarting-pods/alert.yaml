order: 2
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
routes: [shop.local/, shop.local/cart, shop.local/pay, shop.local/orders]
symptom: >-
  failing("shop.local/") > 0 && ["web", "cart", "pay"].exists(app, pods(app).exists(p, p.restarts > 2))
restored: >-
  ["shop.local/", "shop.local/cart", "shop.local/pay", "shop.local/orders"].all(route, answers(route))
  && ["web", "cart", "pay"].all(app, pods(app).all(p, p.ready))
holds: 90s
innocent:
  - [kubectl label configmap shop team=storefront]
  - [kubectl label configmap pay team=payments]
  - [kubectl annotate limitrange defaults owner=platform]
  - [kubectl label statefulset db backup=nightly]
  - [kubectl annotate secret db owner=platform]
commands:
  - kubectl get <pods|deployments|configmaps|limitranges|nodes>
  - kubectl get events --field-selector type=Warning
  - kubectl top pods
  - kubectl describe pods -l app=<web|cart|pay|db> --show-events
  - kubectl describe <deployment web|deployment cart|deployment pay|configmap shop|configmap pay|limitrange defaults>
  - kubectl logs deploy/<web|cart|pay> <--tail=5|--previous>
  - kubectl rollout <history|undo|restart> deployment/<web|cart|pay>
  - kubectl delete limitrange defaults
  - kubectl set resources deployment/<web|cart|pay> --limits=memory=<128Mi|256Mi>
  - >-
    kubectl patch configmap shop -p '{"data":{<"CART_URL":"http://cart"|"PAY_URL":"http://pay"|"DB_HOST":"db">}}'
  - >-
    kubectl patch limitrange defaults --type=json -p
    '[{"op":"replace","path":"/spec/limits/0/default/memory","value":"<32Mi|256Mi>"}]'
  - >-
    kubectl patch deployment <web|cart|pay> --type=json -p
    '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet","value":{"path":"/healthz","port":<80|8080>}}]'
  - >-
    kubectl patch deployment <web|cart|pay> --type=json -p
    '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"httpGet":{"path":"/healthz","port":8080},"failureThreshold":<3|30>}}]'
  - >-
    kubectl patch deployment <web|cart|pay> --type=json -p
    '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
