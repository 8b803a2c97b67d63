# What every pod that runs ClusterLab's image has in common.
- op: add
  path: /spec/template/spec/containers/0/envFrom
  value: [{configMapRef: {name: settings}}, {secretRef: {name: secrets}}]
- op: add
  path: /spec/template/spec/containers/0/securityContext
  value: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
- op: add
  path: /spec/template/spec/securityContext
  value: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
- op: add
  path: /spec/template/spec/automountServiceAccountToken
  value: false
