cases:
  - {sender: web, app: cart}
  - {sender: web, app: pay}
  - {sender: cart, app: pay}
  - {sender: pay, app: cart}
breaks: ["kubectl -n kube-system scale deployment coredns --replicas=0"]
shows: curl("{sender}", "http://{app}").exists(each, each == "")
goal: '!curl("{sender}", "http://{app}").exists(each, each == "")'
healthy: [kube-system/coredns, web, cart, pay]
solution: ["kubectl -n kube-system scale deployment coredns --replicas=2"]
also:
  - - >-
      kubectl -n kube-system patch deployment coredns -p '{"spec":{"replicas":1}}'
