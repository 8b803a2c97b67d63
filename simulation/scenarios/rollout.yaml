# The default shop in the middle of a rolling update of `web`, from version 1.4 to 1.5.
#
# The Deployment adopts the ReplicaSet of version 1.4 as revision 1, and replaces its pods one at a time. The new
# version's readiness probe waits 90 seconds, so one new pod is ready when the lab opens, and the rest take about
# seven minutes. The old version has no such delay, so `kubectl rollout undo` is quick.
extends: default
title: A rollout in progress
placement:
  default/web: [worker-1, worker-1, worker-2, worker-2, worker-3, worker-4, worker-4]
manifests: |
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-5dd685fbd6
    labels: {app: web, pod-template-hash: 5dd685fbd6}
    annotations: {deployment.kubernetes.io/revision: "1", kubernetes.io/change-cause: Release 1.4}
  spec:
    replicas: 6
    selector: {matchLabels: {app: web, pod-template-hash: 5dd685fbd6}}
    template:
      metadata: {labels: {app: web, pod-template-hash: 5dd685fbd6}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels: {app: web}
    annotations: {kubernetes.io/change-cause: Release 1.5}
  spec:
    replicas: 6
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.5
            resources: {requests: {cpu: 400m, memory: 256Mi}, limits: {cpu: 520m}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, initialDelaySeconds: 90, periodSeconds: 5}
