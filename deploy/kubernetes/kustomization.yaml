# Runs the same processes as compose.yaml. See "On Kubernetes" in docs/installing.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: clusterlab
resources: [web.yaml, workers.yaml, migrate.yaml, postgres.yaml, valkey.yaml]

images:
  - name: clusterlab
    newName: registry.school.example/clusterlab
    newTag: "1"

configMapGenerator:
  - name: settings
    literals:
      - ALLOWED_HOSTS=localhost
      - HOST=0.0.0.0
      - DATABASE_URL=postgres://clusterlab@postgres/clusterlab
      - REDIS_URL=redis://valkey:6379/0

patches:
  - path: patches/application.yaml
    target: {labelSelector: "tier in (web, worker, scheduler, migration)"}
  - path: patches/wait-for-migrations.yaml
    target: {labelSelector: "tier in (web, worker, scheduler)"}
  - path: patches/worker-probes.yaml
    target: {labelSelector: tier=worker}
