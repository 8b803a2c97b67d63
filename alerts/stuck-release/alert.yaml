order: 3
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
symptom: deployment("web").updated < deployment("web").replicas
restored: >-
  answers("shop.local/") && pods("web").all(p, p.ready)
  && objects("Pod", "app=web").all(p, p.spec.containers[0].image in ["shop.local/v2/web:2.1", "shop.local/v2/web:latest"])
innocent:
  - [kubectl annotate configmap shop owner=storefront]
  - [kubectl annotate resourcequota shop owner=platform]
  - [kubectl label cronjob invoices team=billing]
  - [kubectl label node worker-2 rack=r12]
  - [kubectl label service web team=storefront]
commands:
  - kubectl get <pods|deployments|replicasets|configmaps|resourcequotas|jobs|cronjobs|nodes>
  - kubectl get <pods|deployments> -o wide
  - kubectl get events --field-selector type=Warning
  - kubectl describe <pods|replicasets> -l app=web --show-events
  - kubectl describe <deployment web|resourcequota shop|cronjob invoices|configmap shop>
  - kubectl describe node worker-<1|2|3>
  - kubectl logs deploy/web --tail=5
  - kubectl rollout <history|undo|restart|pause|resume> deployment/web
  - kubectl set image deployment/web web=shop.local/v2/web:<2.0|2.1>
  - kubectl set resources deployment/web --requests=cpu=<400m|2>
  - kubectl scale deployment web --replicas=<2|3|4>
  - kubectl taint nodes -l pool=shop dedicated-
  - kubectl delete <resourcequota shop|cronjob invoices|jobs --all>
  - >-
    kubectl patch resourcequota shop -p '{"spec":{"hard":{"pods":"<8|30>"}}}'
  - >-
    kubectl patch cronjob invoices -p '{"spec":{"concurrencyPolicy":"<Allow|Forbid>"}}'
  - >-
    kubectl patch cronjob invoices -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":300}}}}'
  - >-
    kubectl patch deployment web --type=json -p
    '[{"op":"replace","path":"/spec/template/spec/containers/0/envFrom/0/configMapRef/name","value":"<shop|web>"}]'
  - >-
    kubectl patch deployment web -p
    '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"<shop|web>","effect":"<NoSchedule|NoExecute>"}]}}}}'
