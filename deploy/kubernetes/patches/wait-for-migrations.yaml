- op: add
  path: /spec/template/spec/initContainers
  value:
    - name: wait-for-migrations
      image: clusterlab
      command: [sh, -c, "until python manage.py migrate --check; do sleep 2; done"]
      envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: secrets}}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
