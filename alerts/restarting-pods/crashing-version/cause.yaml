lesson: debug-a-pod
cured_blindly: true
easy: true
cases:
  - {app: cart, port: ":8080"}
  - {app: pay, port: 8080/tcp}
  - {app: web, port: http}
breaks:
  - >-
    kubectl patch deployment {app} -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"{app}","image":"shop.local/v2/{app}:2.1","env":[{"name":"PORT","value":"{port}"}]}]}}}}'
answer: {objects: ["Deployment/{app}"]}
clues:
  log: [{of: "Deployment/{app}", log: PORT must be a port number}]
  setting: [{of: "Deployment/{app}", field: 'spec.template.spec.containers[0].env[?(@.name=="PORT")].value'}]
evidence: kubectl logs deploy/{app} --previous
shortest: [kubectl get pods, "kubectl logs deploy/{app} --previous", "kubectl describe deployment {app}"]
repair: ["kubectl rollout undo deployment/{app}"]
also: [["kubectl set env deployment/{app} PORT=8080"], ["kubectl set env deployment/{app} PORT-"]]
lazy:
  - {lines: ["kubectl delete pods -l app={app}"], loses: restored}
  - {lines: ["kubectl set image deployment/{app} {app}=shop.local/v2/{app}:2.0"], loses: restored}
