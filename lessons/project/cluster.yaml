# An empty cluster, and the starter files for a learner who has none of their own.
# The ingress controllers run on the control plane, so that losing a worker only affects the learner's pods.
empty: true
title: Your shop
workers: [{zone: a, pool: workers}, {zone: b, pool: workers}, {zone: a, pool: workers}]
placement:
  kube-system/coredns: [cp-1, cp-2]
  ingress-nginx/ingress-nginx-controller: [cp-1, cp-2]
files:
  Dockerfile: |
    FROM python:3.13-slim
    WORKDIR /app
    RUN ___
    COPY ___ .
    CMD ["python", "shop.py"]
  shop.py: |
    from flask import Flask

    PAGE = """
    <h1>My shop</h1>
    <p>Shoes for every day.</p>
    """

    app = Flask(__name__)


    @app.route("/")
    def home():
        return PAGE


    app.run(host="0.0.0.0", port=8080)
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: ingress-nginx-controller
    namespace: ingress-nginx
    labels: {app.kubernetes.io/name: ingress-nginx}
  spec:
    replicas: 2
    selector: {matchLabels: {app.kubernetes.io/name: ingress-nginx}}
    template:
      metadata: {labels: {app.kubernetes.io/name: ingress-nginx}}
      spec:
        serviceAccountName: ingress-nginx
        tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
        containers:
          - name: controller
            image: registry.k8s.io/ingress-nginx/controller:v1.15.0
            resources: {requests: {cpu: 100m, memory: 90Mi}}
            ports: [{containerPort: 80, name: http}, {containerPort: 443, name: https}]
            readinessProbe: {httpGet: {path: /healthz, port: 10254}, initialDelaySeconds: 10}
