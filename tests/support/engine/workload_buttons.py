"""An app with many kinds of objects, and the commands that the page's buttons send."""

from simulation.kernel.units import SECOND
from simulation.lab import commands, queries

BLOG = """
{apiVersion: v1, kind: Namespace, metadata: {name: blog}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: front, namespace: blog}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: blog}, stringData: {password: hunter2}}
---
apiVersion: v1
kind: Secret
metadata: {name: pull, namespace: blog}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths": {"hunter2": {}}}'}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: blog}, data: {THEME: dark}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: unused, namespace: blog}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: blog}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front, namespace: blog}
spec:
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      serviceAccountName: front
      imagePullSecrets: [{name: pull}]
      containers:
      - name: app
        image: nginx:1.27
        envFrom: [{configMapRef: {name: settings}}]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
        volumeMounts: [{name: uploads, mountPath: /uploads}]
      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
---
apiVersion: v1
kind: Service
metadata: {name: front, namespace: blog}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: front}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: front, namespace: blog}
spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: front, namespace: blog}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: front}, maxReplicas: 3}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: blog}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: blog}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: redis, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: blog}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: "nginx:1.27"}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: blog}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "busybox:1.36"}]}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup, namespace: blog}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: backup, image: "busybox:1.36"}]}}}
"""


def run(lab, command, seconds=30):
    """Run a button's command or a kubectl line, and check that it worked."""
    if isinstance(command, str):
        command = {"do": "kubectl", "argv": command.split()}
    session = f"at {lab.now}"
    lab.submit(commands.parse(command), session, "somebody")
    lab.advance(lab.now + seconds * SECOND)
    result = queries.answer(lab, {"ask": "session", "session": session})
    assert (result["done"], result["exit_code"]) == (True, 0), result["lines"]


def apply(lab, text):
    run(lab, {"do": "apply", "files": {"app.yaml": text}})
    return lab
