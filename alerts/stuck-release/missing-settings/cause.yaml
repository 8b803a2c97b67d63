lesson: change-a-configmap
choices:
  name: [shop-staging, shop-settings]
breaks:
  - >-
    kubectl patch deployment web -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"shop.local/v2/web:2.1","envFrom":[{"configMapRef":{"name":"{name}"}}]}]}}}}'
answer: {objects: [Deployment/web]}
clues:
  status: [{of: Deployment/web, status: CreateContainerConfigError}]
  event: [{of: Deployment/web, event: 'configmap "{name}" not found'}]
evidence: kubectl describe pods -l app=web --show-events
shortest: [kubectl get pods, kubectl get events --field-selector type=Warning, kubectl get configmaps]
repair:
  - >-
    kubectl patch deployment web --type=json -p
    '[{"op":"replace","path":"/spec/template/spec/containers/0/envFrom/0/configMapRef/name","value":"shop"}]'
also:
  - - >-
      kubectl create configmap {name} --from-literal=CART_URL=http://cart
      --from-literal=PAY_URL=http://pay --from-literal=DB_HOST=db
lazy:
  - {lines: ["kubectl create configmap {name}"], loses: restored}
