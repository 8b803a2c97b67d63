apiVersion: apps/v1
kind: Deployment
metadata:
  name: photos
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: photos}
  template:
    metadata:
      labels: {app: photos}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: photos
          image: busybox:1.36
          command: [httpd, -f, -p, "8080"]
          securityContext:
            privileged: false
            runAsUser: 1000
            allowPrivilegeEscalation: false
            runAsNonRoot: true
            capabilities:
              drop: [ALL]
            seccompProfile:
              type: RuntimeDefault
