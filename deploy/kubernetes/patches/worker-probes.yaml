# A worker is ready once it answers a ping through Valkey, and is restarted after five minutes of silence.
# Each ping starts Python, so they're rare.
- op: add
  path: /spec/template/spec/containers/0/env
  value: [{name: ROLE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}]
- op: add
  path: /spec/template/spec/containers/0/startupProbe
  value:
    exec: {command: [sh, -c, "celery -A clusterlab inspect ping -t 10 -d $ROLE@$HOSTNAME"]}
    periodSeconds: 10
    timeoutSeconds: 30
    failureThreshold: 30
- op: add
  path: /spec/template/spec/containers/0/livenessProbe
  value:
    exec: {command: [sh, -c, "celery -A clusterlab inspect ping -t 10 -d $ROLE@$HOSTNAME"]}
    periodSeconds: 60
    timeoutSeconds: 30
    failureThreshold: 5
