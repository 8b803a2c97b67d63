order: 1
lab: {adds: ./lab.yaml, control_plane: 1}
routes: [shop.local/pay]
symptom: failing("shop.local/pay") > 0
restored: answers("shop.local/pay") && request("http://shop.local/pay").pod.startsWith("pay")
innocent:
  - [kubectl set image deployment/pay pay=shop.local/pay:1.5]
  - [kubectl set image deployment/cart cart=shop.local/cart:1.5]
  - [kubectl label service pay team=payments]
  - [kubectl annotate ingress shop owner=platform]
  - [kubectl label networkpolicy pay team=payments]
commands:
  - kubectl get <pods|services|deployments|ingress|gateways|httproutes|endpointslices|networkpolicies|nodes|events>
  - kubectl get <pods|namespaces> --show-labels
  - kubectl get pods -A
  - kubectl get rolebindings -o wide
  - kubectl describe <service|deployment> <web|cart|pay>
  - kubectl describe <ingress shop|networkpolicy pay|rolebinding deployers>
  - kubectl logs deploy/<web|cart|pay> --tail=5
  - kubectl logs -n ingress-nginx deploy/ingress-nginx-controller --tail=5
  - curl -i shop.local/<|cart|pay>
  - kubectl rollout <history|undo|restart> deployment/<web|cart|pay>
  - kubectl scale deployment <web|cart|pay> --replicas=<1|2|3>
  - kubectl set selector service <web|cart|pay> app=<web|cart|pay>
  - kubectl delete <networkpolicy pay|rolebinding deployers>
  - >-
    kubectl patch service <web|cart|pay> -p '{"spec":{"ports":[{"port":80,"targetPort":<80|8080|9000>}]}}'
  - >-
    kubectl patch ingress shop --type=json -p
    '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"<web|cart|pay>"}]'
  - >-
    kubectl patch networkpolicy pay --type=json -p
    '[{"op":"replace","path":"/spec/ingress/0/from/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"<default|envoy-gateway-system|ingress-nginx|kube-system>"}}]'
  - >-
    kubectl patch rolebinding deployers --type=json -p '[{"op":"remove","path":"/subjects/<0|1>"}]'
