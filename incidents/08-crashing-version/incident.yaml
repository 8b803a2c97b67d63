cases:
  - {app: web}
  - {app: cart}
  - {app: pay}
choices:
  code: ["1", "2", "78", "3"]
breaks:
  - >-
    kubectl patch deployment {app} -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"{app}","command":["sh","-c","echo cannot open /etc/{app}/settings.yaml >&2; exit {code}"]}]}}}}'
shows: pods("{app}").exists(p, p.status == "CrashLoopBackOff")
goal: 'deployment("{app}").updated == deployment("{app}").replicas && !pods("{app}").exists(p, !p.ready)'
solution: ["kubectl rollout undo deployment/{app}"]
also:
  - - >-
      kubectl patch deployment {app} -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"{app}","command":null}]}}}}'
