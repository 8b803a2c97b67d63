# A wiki with a block disk on worker-3. The disk is in zone a, so the only other node that can use it is worker-1.
extends: default
empty: true
title: A disk in one zone
placement:
  default/wiki: [worker-3]
manifests: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: wiki-data}
  spec: {storageClassName: zonal-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: wiki, labels: {app: wiki}}
  spec:
    replicas: 1
    strategy: {type: Recreate}
    selector: {matchLabels: {app: wiki}}
    template:
      metadata: {labels: {app: wiki}}
      spec:
        containers:
          - name: wiki
            image: nginx:1.27
            resources: {requests: {cpu: 250m, memory: 256Mi}}
            volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: wiki-data}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: wiki, labels: {app: wiki}}
  spec: {selector: {app: wiki}, ports: [{port: 80}]}
