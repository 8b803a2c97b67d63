# If one host stops, the others take over its labs.
apiVersion: apps/v1
kind: Deployment
metadata: {name: host, labels: {tier: worker}}
spec:
  replicas: 2
  selector: {matchLabels: {app: host}}
  template:
    metadata: {labels: {app: host}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: host}}}
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: host}}}
      containers:
        - name: host
          image: clusterlab
          command: [sh, -c, "exec celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q host@$HOSTNAME -n host@%h -l WARNING"]
          resources: {requests: {cpu: 1, memory: 1Gi}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: host}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: host}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: replay, labels: {tier: worker}, annotations: {clusterlab/accept-outage: all}}
spec:
  replicas: 1
  selector: {matchLabels: {app: replay}}
  template:
    metadata: {labels: {app: replay}}
    spec:
      containers:
        - name: replay
          image: clusterlab
          command: [sh, -c, "exec celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q replay -n replay@%h -l WARNING"]
          resources: {requests: {cpu: 100m, memory: 256Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tasks, labels: {tier: worker}, annotations: {clusterlab/accept-outage: all}}
spec:
  replicas: 1
  selector: {matchLabels: {app: tasks}}
  template:
    metadata: {labels: {app: tasks}}
    spec:
      containers:
        - name: tasks
          image: clusterlab
          command: [sh, -c, "exec nice celery -A clusterlab worker -P threads -c 2 --without-gossip --without-mingle -Q tasks -n tasks@%h -l WARNING"]
          resources: {requests: {cpu: 250m, memory: 256Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: interactive, labels: {tier: worker}, annotations: {clusterlab/accept-outage: all}}
spec:
  replicas: 1
  selector: {matchLabels: {app: interactive}}
  template:
    metadata: {labels: {app: interactive}}
    spec:
      containers:
        - name: interactive
          image: clusterlab
          command: [sh, -c, "exec celery -A clusterlab worker -P threads -c 2 --without-gossip --without-mingle -Q interactive -n interactive@%h -l WARNING"]
          resources: {requests: {cpu: 250m, memory: 256Mi}}
---
# The small CPU request lets these use spare cores, and give way when a node is busy.
apiVersion: apps/v1
kind: Deployment
metadata: {name: heavy, labels: {tier: worker}}
spec:
  replicas: 2
  selector: {matchLabels: {app: heavy}}
  template:
    metadata: {labels: {app: heavy}}
    spec:
      containers:
        - name: heavy
          image: clusterlab
          command: [sh, -c, "exec nice -n 19 celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q heavy -n heavy@%h -l WARNING"]
          resources: {requests: {cpu: 50m, memory: 512Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tries, labels: {tier: worker}}
spec:
  replicas: 2
  selector: {matchLabels: {app: tries}}
  template:
    metadata: {labels: {app: tries}}
    spec:
      containers:
        - name: tries
          image: clusterlab
          command: [sh, -c, "exec nice -n 19 celery -A clusterlab worker -P threads -c 1 --without-gossip --without-mingle -Q tries -n tries@%h -l WARNING"]
          resources: {requests: {cpu: 50m, memory: 256Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: beat, labels: {tier: scheduler}, annotations: {clusterlab/accept-outage: all}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: beat}}
  template:
    metadata: {labels: {app: beat}}
    spec:
      containers:
        - name: beat
          image: clusterlab
          command: [sh, -c, "exec celery -A clusterlab beat --pidfile= -l WARNING"]
          resources: {requests: {cpu: 10m, memory: 128Mi}}
