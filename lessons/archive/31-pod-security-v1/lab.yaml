# An app with far more privileges than it needs. It stops quickly, so that each change shows right away.
empty: true
workers: [{zone: a}, {zone: a}]
placement: {}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: photos}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: photos}}
    template:
      metadata: {labels: {app: photos}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: photos
            image: busybox:1.36
            command: [httpd, -f, -p, "8080"]
            securityContext: {privileged: true, readOnlyRootFilesystem: false, capabilities: {drop: []}}
files:
  secure.sh: |
    # Sets one field of the container's securityContext.
    kubectl patch deployment photos -p "spec: {template: {spec: {containers: [{name: photos, securityContext: {$1}}]}}}"
