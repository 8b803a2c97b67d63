topic: configuration
level: hard
kind: build
minutes: 12
choices:
  ns: [databases, datastores, persistence]
  group: [ops.example.com, data.example.org, platform.example.net]
  usual: ["5", "7", "14"]
cases:
  - {kind: BackupPlan, plural: backupplans, short: bp, most: "30", over: "31"}
  - {kind: ExportPlan, plural: exportplans, short: xp, most: "90", over: "91"}
setup:
  - kubectl create namespace {ns}
files: [example.yaml]
healthy: []
checks:
  registered:
    points: 2
    do:
      - kubectl -n {ns} get {short} orders -o jsonpath='{.apiVersion} {.kind} {.spec.database} {.spec.schedule}' > found.txt
    expect: >-
      file("found.txt") == "{group}/v1 {kind} orders daily"
      && object("CustomResourceDefinition", "{plural}.{group}").spec.scope == "Namespaced"
    within: 1s
    near:
      missing: '!object("CustomResourceDefinition", "{plural}.{group}").exists'
      cluster-scoped: object("CustomResourceDefinition", "{plural}.{group}").spec.scope != "Namespaced"
    values:
      seen: file("found.txt")
  required:
    points: 2
    do:
      - kubectl create namespace grader
      - kubectl -n grader create -f valid.yaml
      - kubectl -n grader create -f incomplete.yaml
      - kubectl -n grader get {plural}.{group} -o jsonpath='{.items[*].metadata.name}' > accepted.txt
    expect: file("accepted.txt") == "valid-daily valid-hourly valid-weekly"
    within: 1s
    near:
      missing: '!object("CustomResourceDefinition", "{plural}.{group}").exists'
      rejects-valid: '!file("accepted.txt").contains("valid-daily valid-hourly valid-weekly")'
    values:
      accepted: file("accepted.txt")
  values:
    points: 2
    do:
      - kubectl create namespace grader
      - kubectl -n grader create -f valid.yaml
      - kubectl -n grader create -f invalid.yaml
      - kubectl -n grader get {plural}.{group} -o jsonpath='{.items[*].metadata.name}' > accepted.txt
    expect: file("accepted.txt") == "valid-daily valid-hourly valid-weekly"
    within: 1s
    near:
      missing: '!object("CustomResourceDefinition", "{plural}.{group}").exists'
      rejects-valid: '!file("accepted.txt").contains("valid-daily valid-hourly valid-weekly")'
    values:
      accepted: file("accepted.txt")
  default:
    points: 2
    do:
      - kubectl create namespace grader
      - kubectl -n grader create -f valid.yaml
      - kubectl -n grader get {plural}.{group} valid-daily -o jsonpath='{.spec.keep}' > keep.txt
    expect: file("keep.txt") == "{usual}"
    within: 1s
    values:
      keep: file("keep.txt")
solution:
  - |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: {plural}.{group}
    spec:
      group: {group}
      scope: Namespaced
      names:
        kind: {kind}
        plural: {plural}
        shortNames: [{short}]
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [database, schedule]
                  properties:
                    database:
                      type: string
                    schedule:
                      type: string
                      enum: [hourly, daily, weekly]
                    keep:
                      type: integer
                      minimum: 1
                      maximum: {most}
                      default: {usual}
    EOF
  - kubectl wait --for=condition=Established crd/{plural}.{group}
  - kubectl apply -f example.yaml
  - kubectl -n {ns} get {short} orders -o yaml
also:
  - - kubectl apply -f with-rules.yaml
    - wait 2s
    - kubectl create -f example.yaml
partial:
  no-example:
    earns: [required, values, default]
    do:
      - kubectl apply -f with-rules.yaml
  off-by-one:
    earns: [registered, required, default]
    do:
      - kubectl apply -f with-rules.yaml
      - >-
        kubectl patch crd {plural}.{group} --type=json -p '[{"op":"replace","value":"self >= 0 && self <= {most}",
        "path":"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/keep/x-kubernetes-validations/0/rule"}]'
      - kubectl create -f example.yaml
  accepts-anything:
    earns: [registered]
    do:
      - kubectl apply -f with-rules.yaml
      - >-
        kubectl patch crd {plural}.{group} --type=json -p '[{"op":"replace","path":"/spec/versions/0/schema/openAPIV3Schema",
        "value":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}]'
      - kubectl create -f example.yaml
  rejects-everything:
    earns: []
    do:
      - kubectl apply -f with-rules.yaml
      - >-
        kubectl patch crd {plural}.{group} --type=json -p '[{"op":"replace","path":"/spec/versions/0/schema/openAPIV3Schema",
        "value":{"type":"object"}}]'
      - kubectl create -f example.yaml
  extra-schedule:
    earns: [registered, required, default]
    do:
      - sed 's/|weekly/|weekly|yearly/' with-rules.yaml | kubectl apply -f -
      - wait 2s
      - kubectl create -f example.yaml
