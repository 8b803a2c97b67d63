# The mail server is down. Once it's scaled up, it takes 45 seconds to get ready.
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: mail, labels: {app: mail}}
  spec:
    replicas: 0
    selector: {matchLabels: {app: mail}}
    template:
      metadata: {labels: {app: mail}}
      spec:
        containers:
          - name: mail
            image: hashicorp/http-echo
            args: [-text=Sent the receipt]
            readinessProbe: {tcpSocket: {port: 5678}, initialDelaySeconds: 45}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: mail}
  spec: {selector: {app: mail}, ports: [{port: 80, targetPort: 5678}]}
