topic: deployment
level: medium
kind: build
minutes: 8
lesson: apply-a-manifest
choices:
  stage: [staging, preview, qa]
  app: [docs, gallery, blog, status]
  tag: ["1.27", "1.28"]
  replicas: ["2", "3", "4"]
  level: [debug, trace]
setup:
  - kubectl create namespace {stage}
  - mkdir base
  - |
    cat > base/kustomization.yaml <<EOF
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
      - deployment.yaml
      - service.yaml
    EOF
  - |
    cat > base/deployment.yaml <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: {app}
      template:
        metadata:
          labels:
            app: {app}
        spec:
          containers:
            - name: web
              image: nginx:1.26
              env:
                - name: LOG_LEVEL
                  value: warn
                - name: TZ
                  value: UTC
    EOF
  - |
    cat > base/service.yaml <<EOF
    apiVersion: v1
    kind: Service
    metadata:
      name: {app}
    spec:
      selector:
        app: {app}
      ports:
        - port: 80
    EOF
healthy: ["{stage}/{app}"]
checks:
  overlay:
    points: 3
    # Starting from nothing shows what the files do, without any changes made by hand.
    do:
      - kubectl -n {stage} delete deployments,services --all
      - kubectl -n {stage} delete pods --all
      - kubectl apply -k overlays/{stage}
    expect: &deployed >-
      deployment("{stage}/{app}").replicas == {replicas} && deployment("{stage}/{app}").ready == {replicas}
      && deployment("{stage}/{app}").image.endsWith("nginx:{tag}") && service("{stage}/{app}").endpoints == {replicas}
    within: 30s
    near:
      missing: &missing '!deployment("{stage}/{app}").exists'
    values: &found
      ready: deployment("{stage}/{app}").ready
      image: deployment("{stage}/{app}").image
      count: service("{stage}/{app}").endpoints
  patch:
    points: 2
    # A patch that replaces the whole list would drop a variable that the base gains later.
    do:
      - |
        cat >> base/deployment.yaml <<EOF
                    - name: REGION
                      value: east
        EOF
      - kubectl -n {stage} delete deployments,services --all
      - kubectl -n {stage} delete pods --all
      - kubectl apply -k overlays/{stage}
    expect: >-
      env("{stage}/{app}", "LOG_LEVEL") == "{level}" && env("{stage}/{app}", "TZ") == "UTC"
      && env("{stage}/{app}", "REGION") == "east"
    within: 30s
    near:
      replaced: env("{stage}/{app}", "LOG_LEVEL") == "{level}" && env("{stage}/{app}", "REGION") == ""
    values:
      logging: env("{stage}/{app}", "LOG_LEVEL")
      zone: env("{stage}/{app}", "TZ")
  applied:
    points: 1
    expect: *deployed
    within: 10s
    near:
      missing: *missing
    values: *found
  inherits:
    do:
      - |
        cat >> base/kustomization.yaml <<EOF
        commonAnnotations:
          shop.local/origin: changed-in-the-base
        EOF
      - kubectl kustomize overlays/{stage} > rendered-overlay.txt
    expect: file("rendered-overlay.txt").contains("changed-in-the-base")
    within: 1s
    near:
      broken: file("rendered-overlay.txt") == ""
      copied: "true"
  base:
    unchanged:
      - file("base/kustomization.yaml")
      - file("base/deployment.yaml")
      - file("base/service.yaml")
    near:
      changed: "true"
solution:
  - kubectl kustomize base
  - mkdir -p overlays/{stage}
  - |
    cat > overlays/{stage}/kustomization.yaml <<EOF
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    namespace: {stage}
    resources:
      - ../../base
    images:
      - name: nginx
        newTag: "{tag}"
    replicas:
      - name: {app}
        count: {replicas}
    patches:
      - path: log-level.yaml
    EOF
  - |
    cat > overlays/{stage}/log-level.yaml <<EOF
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {app}
    spec:
      template:
        spec:
          containers:
            - name: web
              env:
                - name: LOG_LEVEL
                  value: {level}
    EOF
  - kubectl apply -k overlays/{stage}
also:
  - - mkdir -p overlays/{stage}
    - cd overlays/{stage}
    - |
      cat > kustomization.yml <<EOF
      namespace: {stage}
      resources: [../../base]
      patches:
        - target: {kind: Deployment}
          patch: |
            - {op: replace, path: /spec/replicas, value: {replicas}}
            - {op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:{tag}"}
            - {op: replace, path: /spec/template/spec/containers/0/env/0/value, value: {level}}
      EOF
    - kubectl kustomize . | kubectl apply -f -
partial:
  no-patch:
    earns: [overlay]
    do:
      - mkdir -p overlays/{stage}
      - |
        cat > overlays/{stage}/kustomization.yaml <<EOF
        namespace: {stage}
        resources: [../../base]
        images: [{name: nginx, newTag: "{tag}"}]
        replicas: [{name: {app}, count: {replicas}}]
        EOF
  replaced-list:
    earns: [overlay, applied]
    do:
      - mkdir -p overlays/{stage}
      - |
        cat > overlays/{stage}/kustomization.yaml <<EOF
        namespace: {stage}
        resources: [../../base]
        images: [{name: nginx, newTag: "{tag}"}]
        replicas: [{name: {app}, count: {replicas}}]
        patches:
          - target: {kind: Deployment}
            patch: |
              - op: replace
                path: /spec/template/spec/containers/0/env
                value: [{name: LOG_LEVEL, value: {level}}, {name: TZ, value: UTC}]
        EOF
      - kubectl apply -k overlays/{stage}
  copied-base:
    earns: []
    do:
      - mkdir -p overlays/{stage}
      - cp base/* overlays/{stage}/
      - "sed -i 's/1.26/{tag}/; s/warn/{level}/; s/replicas: 1/replicas: {replicas}/' overlays/{stage}/deployment.yaml"
      - "echo 'namespace: {stage}' >> overlays/{stage}/kustomization.yaml"
      - kubectl apply -k overlays/{stage}
  edited-base:
    earns: []
    do:
      - mkdir -p overlays/{stage}
      - "sed -i 's/1.26/{tag}/; s/warn/{level}/; s/replicas: 1/replicas: {replicas}/' base/deployment.yaml"
      - "echo '{namespace: {stage}, resources: [../../base]}' > overlays/{stage}/kustomization.yaml"
      - kubectl apply -k overlays/{stage}
