order: 6
lab: {adds: ./lab.yaml}
symptom: object("Deployment", "web").metadata.generation > 1 && deployment("web").available < 8
restored: writes() && deployment("web").replicas >= 8 && deployment("web").available >= 8
innocent:
  - [kubectl label node worker-2 rack=r12]
  - [kubectl annotate node cp-2 owner=platform]
  - [kubectl label service web team=storefront]
  - [kubectl label hpa cart team=storefront]
  - [kubectl annotate ingress shop owner=platform]
commands:
  - kubectl get <pods|deployments|replicasets|hpa|nodes|events>
  - kubectl get pods -n kube-system -l tier=control-plane
  - kubectl get leases -n kube-system
  - kubectl describe <deployment web|hpa cart>
  - kubectl describe node <cp|worker>-<1|2|3>
  - kubectl scale deployment web --replicas=<6|8>
  - kubectl rollout <history|undo|restart|resume> deployment/web
  - kubectl <cordon|uncordon> worker-<1|2|3>
  - kubectl delete hpa cart
  - >-
    kubectl patch hpa cart -p '{"spec":{"scaleTargetRef":{"name":"<web|cart|pay>"}}}'
  - etcdctl endpoint <status|health> --cluster
  - ssh cp-<1|2|3> systemctl <status|restart> kubelet
  - ssh cp-<1|2|3> <crictl ps|df -h|reboot|ls /etc/kubernetes/manifests|grep -r image /etc/kubernetes/manifests>
  - ssh cp-<1|2|3> find / -name <kube-scheduler|kube-controller-manager>.yaml
  - ssh cp-<1|2|3> mv </root|/tmp>/<kube-scheduler|kube-controller-manager>.yaml /etc/kubernetes/manifests/
  - ssh cp-<1|2|3> sed -i s/:v1.*/:v1.36.2/ /etc/kubernetes/manifests/<kube-scheduler|kube-controller-manager>.yaml
