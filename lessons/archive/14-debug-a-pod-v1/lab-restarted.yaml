# cart exits unless the database is up, and the database takes longer to start.
load: {shop.local/: 20}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/v2/cart:2.0
            command: [sh, -c]
            args:
              - |
                if ! nc -z -w 2 db 5432 2>/dev/null; then
                  echo "FATAL cannot connect to the database"
                  exit 1
                fi
                echo "Connected to the database"
                exec shop
            resources: {requests: {cpu: 400m}}
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
