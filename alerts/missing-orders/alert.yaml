order: 4
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
setup:
  - curl -d 'item=mug&name=Mina' shop.local/orders
  - curl -d 'item=cap&name=Jun' shop.local/orders
routes: [shop.local/orders]
symptom: '!request("http://shop.local/orders").body.contains("#2 Cap for Jun")'
restored: >-
  answers("shop.local/orders")
  && request("http://shop.local/orders").body.contains("#2 Cap for Jun\n#1 Mug for Mina")
innocent:
  - [kubectl set image deployment/cart cart=shop.local/v2/cart:2.1]
  - [kubectl label configmap shop team=storefront]
  - [kubectl label statefulset db backup=nightly]
  - [kubectl annotate secret web-login owner=storefront]
  - [kubectl annotate service db owner=platform]
commands:
  - kubectl get <pods|deployments|statefulsets|services|endpointslices|pvc|secrets>
  - kubectl get <pods|deployments> -n kube-system
  - kubectl describe <deployment web|statefulset db|service db|configmap shop|secrets|pvc>
  - kubectl logs <deploy/web|db-0|db-1> --tail=5
  - curl shop.local/<|orders>
  - kubectl exec deploy/web -- nslookup <db-0.db|db-1.db|cart>.default.svc.cluster.local
  - kubectl exec db-<0|1> -- psql -U shop -c 'SELECT * FROM orders'
  - kubectl get secret <db|web-login> -o jsonpath='{.data.password}' | base64 -d
  - kubectl rollout <history|undo|restart> <deployment/web|statefulset/db>
  - kubectl scale <deployment web|statefulset db|deployment coredns -n kube-system> --replicas=<1|2|3>
  - kubectl delete pvc data-db-<0|1> --wait=false
  - >-
    kubectl patch configmap shop -p '{"data":{"DB_HOST":"<db|db-0.db|db-1.db>"}}'
  - >-
    kubectl patch secret <db|web-login> -p '{"stringData":{"password":"open-sesame"}}'
