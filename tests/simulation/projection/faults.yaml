# Commands that break and repair the shop, by the problem that they cause.
# Lost quorum is left out, because the API can't report it.
selector:
  breaks:
  - kubectl patch service web -p '{"spec":{"selector":{"app":"wbe"}}}'
  repair:
  - kubectl patch service web -p '{"spec":{"selector":{"app":"web"}}}'
image-registry:
  breaks:
  - kubectl set image deployment/web web=shop.locl/web:1.5
  repair:
  - kubectl rollout undo deployment/web
kill-port:
  breaks:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":30}}]}}}}'
  repair:
  - kubectl rollout undo deployment/web
port:
  breaks:
  - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
  repair:
  - kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
schedule-cpu:
  breaks:
  - kubectl set resources deployment/web --requests=cpu=3 --limits=cpu=3
  repair:
  - kubectl set resources deployment/web --requests=cpu=400m --limits=cpu=520m
node-silent:
  breaks:
  - kill-process worker-1 kubelet
  repair:
  - ssh worker-1 systemctl start kubelet
exit-command-log:
  breaks:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","command":["sh","-c","echo cannot open /etc/web/settings.yaml >&2; exit 1"]}]}}}}'
  repair:
  - kubectl rollout undo deployment/web
dns-scaled-down:
  breaks:
  - kubectl -n kube-system scale deployment coredns --replicas=0
  repair:
  - kubectl -n kube-system scale deployment coredns --replicas=2
node-disk:
  breaks:
  - fill-disk worker-1 93%
  repair:
  - ssh worker-1 journalctl --vacuum-size=500M
missing:
  breaks:
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","envFrom":[{"configMapRef":{"name":"prices"}}]}]}}}}'
  repair:
  - kubectl create configmap prices --from-literal=mode=live
backend-missing:
  breaks:
  - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"basket"}]'
  repair:
  - kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"cart"}]'
schedule-no-scheduler:
  breaks:
  - ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
  - ssh cp-2 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
  - ssh cp-3 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
  - wait 40s
  - kubectl scale deployment web --replicas=8
  repair:
  - ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
