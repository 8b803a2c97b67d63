# Lines to compare with real Helm, by the files that they read. To record their output again, run:
#   .venv/bin/python -m tests.simulation.helm.charts.recordings
# A chart that has templates but no Chart.yaml gets a minimal one.

values:
  files:
    c/values.yaml: |
      count: 1000000
      version: 1.10
      flag: yes
      unset:
      twice: 1
      twice: 2
      image: {repository: web, tag: "1", digest: null}
      ports: [80, 443]
    c/templates/a.yaml: |
      # {{ .Values.count }} {{ typeOf .Values.count }} {{ .Values.version }} {{ .Values.absent }}
      values: {{- toYaml .Values | nindent 2 }}
    one.yaml: "{count: 2, image: {tag: one, pull: Always}, ports: [1]}"
    two.yaml: "image: {tag: two}\n---\nversion: null\n"
    list.yaml: "- a"
    broken.yaml: "a: 1\nb: c: d\n"
    text.txt: "first\nsecond\n"
  lines:
    - helm template c
    - helm template c -f one.yaml -f two.yaml
    - helm template c -f two.yaml,one.yaml
    - helm template c --set image.tag=flag -f one.yaml
    - "echo 'count: 3' | helm template c -f -"
    - helm template c --set count=1000000,version=1.10,flag=False,zip=007,minus=-5,empty=
    - helm template c --set image.tag=null,ports=null,unset=null,new=null,image.new=null
    - helm template c --set image=text --set count.a=1 2> /dev/null
    - helm template c --set count.a=1
    - helm template c --set ports.a=1
    - helm template c --set image.tag.a=1
    - helm template c --set-string count=5,flag=true,image.tag=null --set count=6
    - helm template c --set 'ports={1,b,true},a[1].b=1,a[0].c[1][1]=x,k\.e\,y=v\,w'
    - helm template c --set 'ports[1]=8080' -f one.yaml
    - helm template c --set-json 'count=1000000,a={"b":[1.5,null]}, c= ,d="x"' --set-json '{"image":{"tag":2}}'
    - helm template c --set-literal 'a.b[0]={x,y}\n=,' --set-file text=text.txt
    - helm template c --set count
    - helm template c --set a,b=1
    - helm template c --set 'a={1'
    - helm template c --set 'a[x]=1'
    - helm template c --set 'a[-1]=1'
    - helm template c --set 'a[65537]=1'
    - helm template c --set 'a[0]b=1'
    - helm template c --set a=1,a.b=2
    - helm template c --set a.=1
    - helm template c --set-json 'a="\ud800"'
    - helm template c --set-json a=nope
    - helm template c --set-json '{"a":'
    - helm template c --set-file a=absent.txt
    - helm template c -f absent.yaml
    - helm template c -f list.yaml
    - helm template c -f broken.yaml

objects:
  files:
    c/Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.2.3+build
      appVersion: 1.10
      keywords: [a, 1]
      maintainers: [{name: Team, url: "https://team.example"}]
      annotations: {a: b}
      unknown: dropped
    c/.helmignore: "# notes\n*.bak\nprivate/\n/conf/skip.ini\n"
    c/README.md: "Read me\n"
    c/values.yaml: "# A comment\ngreeting: 'Hello {{ .Release.Name }}{{ .Values.absent }}'\n"
    c/conf/a.ini: "a = 1\nb = 2\n"
    c/conf/deep/b.ini: "c = 3"
    c/conf/skip.ini: ""
    c/conf/old.bak: ""
    c/private/key: ""
    c/crds/thing.yaml: "kind: CustomResourceDefinition\n"
    c/templates/.hidden: "{{ broken"
    c/templates/NOTES.txt: "Not: a: manifest"
    c/templates/a.yaml: |
      kind: ConfigMap
      metadata: {name: a}
      chart: {{ toJson .Chart }}
      release: {{ toJson .Release }}
      template: {{ .Template.Name }} {{ .Template.BasePath }}
      kube: {{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.KubeVersion.GitVersion }}
      apis: {{ .Capabilities.APIVersions.Has "apps/v1" }} {{ .Capabilities.APIVersions.Has "a.example/v1" }}
      files: {{ range $name, $_ := .Files }}{{ $name }} {{ end }}
      get: {{ .Files.Get "conf/a.ini" | quote }} # {{ .Files.Lines "conf/a.ini" }} {{ .Files.Get "absent" }}
      config: {{- (.Files.Glob "conf/*").AsConfig | nindent 2 }}
      secrets: {{- (.Files.Glob "**.{ini,md}").AsSecrets | nindent 2 }}
      tpl: {{ tpl .Values.greeting . }}
      # {{ lookup "v1" "Secret" "default" "a" }} {{ toYaml nil }} {{ toYaml "true" }} {{ toYaml "a" }} {{ toJson "<é>" }}
      # {{ fromYaml "a: 1000000" }} {{ fromYaml "- a" }} {{ fromYamlArray "[1]" }} {{ fromYaml "a: b: c" }}
      # {{ fromJson "{\"a\": 1}" }} {{ fromJson "[" }} {{ fromJsonArray "{}" }} {{ fromJson "x" }}
  lines:
    - helm template c
    - helm template web ./c/ -n shop --is-upgrade --kube-version 1.30.2 -a a.example/v1 --include-crds
    - helm show all c
    - helm show values c
    - helm show crds c
    - helm lint c
    - helm template c --kube-version x
    - helm template a b c
    - helm template My_Release c 2>&1 | tail -1
    - helm template ./absent
    - helm template absent
    - helm template c/conf
    - helm template c/values.yaml

order:
  files:
    c/templates/a.yaml: |

      kind: Zebra
      ---
      kind: Deployment


      --- # a comment
      kind: Apple
      ---
      # only a comment
      ---
      kind: Service
    c/templates/b.yaml: "kind: Service\n---\nkind: Namespace"
    c/templates/empty.yaml: "{{/* nothing */}}\n"
    c/templates/hooks/all.yaml: |
      kind: Job
      metadata: {name: a, annotations: {helm.sh/hook: "pre-install, Post-Upgrade", helm.sh/hook-weight: "-5"}}
      ---
      kind: Secret
      metadata: {name: b, annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "5"}}
      ---
      kind: Pod
      metadata: {name: c, annotations: {helm.sh/hook: test-success}}
  lines:
    - helm template c
    - helm template c --no-hooks
    - helm template c --skip-tests
    - helm template c -s templates/b.yaml -s 'templates/hooks/*'
    - helm template c --show-only templates/empty.yaml

subcharts:
  files:
    c/Chart.yaml: |
      apiVersion: v2
      name: c
      version: 1.0.0
      dependencies:
        - {name: db, version: ^2.0.0, condition: "db.enabled,global.db", import-values: [info, {child: size, parent: copied.size}]}
        - {name: db, version: 2.x, alias: cache, tags: [extras]}
        - {name: common, version: 1.0.0}
    c/values.yaml: "global: {zone: a, labels: {team: x}}\ndb: {user: shop}\ncache: {size: {disk: 1}}\n"
    c/templates/_names.tpl: '{{ define "db.owner" }}parent{{ end }}'
    c/templates/a.yaml: |
      shared: {{ include "common.name" . }} {{ keys .Subcharts | sortAlpha }}
      values: {{ toJson .Values }}
    c/charts/db/Chart.yaml: "{apiVersion: v2, name: db, version: 2.1.0}"
    c/charts/db/values.yaml: "user: root\nsize: {disk: 8, memory: 2}\nglobal: {zone: z, own: 1, labels: {tier: db}}\nexports: {info: {port: 5432}}\n"
    c/charts/db/crds/a.yaml: "kind: CustomResourceDefinition"
    c/charts/db/templates/_names.tpl: '{{ define "db.owner" }}child{{ end }}'
    c/charts/db/templates/a.yaml: |
      chart: {{ .Chart.Name }} {{ .Chart.IsRoot }} {{ .Template.BasePath }} {{ include "db.owner" . }}
      values: {{ toJson .Values }}
    c/charts/common/Chart.yaml: "{apiVersion: v2, name: common, version: 1.0.0, type: library}"
    c/charts/common/templates/_a.tpl: '{{ define "common.name" }}{{ .Chart.Name }}{{ end }}'
    c/charts/common/templates/skipped.yaml: "a: 1"
    c/charts/_draft/Chart.yaml: "broken: ["
    missing/Chart.yaml: "{apiVersion: v2, name: missing, version: 1.0.0, dependencies: [{name: a, version: 1.0.0}]}"
  lines:
    - helm template c --include-crds
    - helm template c --set db.enabled=false --include-crds
    - helm template c --set global.db=false,tags.extras=false
    - helm template c --set db.size.memory=null,db.user=null,cache.global.zone=b,global.labels.tier=all
    - helm template c -s charts/cache/templates/a.yaml
    - helm template c/charts/common
    - helm template missing
    - helm lint missing

formats:
  files:
    v1/Chart.yaml: "{apiVersion: v1, name: v1, version: 1.0.0}"
    v1/requirements.yaml: "dependencies: [{name: d, version: 1.0.0, condition: wanted, alias: e}]"
    v1/templates/a.yaml: "files: {{ len .Files }}"
    v1/charts/d/templates/a.yaml: "a: 1"
    v2/requirements.yaml: "dependencies: []"
    v2/templates/a.yaml: "files: {{ len .Files }}"
    v9/Chart.yaml: "{apiVersion: v9, name: v9, version: 1.0.0}"
    cut/templates/a.yaml: 'a: {{ trunc 4 "한글" }}{{ .Values.rest }}'
    tables/values.yaml: "a: {b: {c: 1}}"
    tables/templates/a.yaml: "a: 1"
    tables/charts/d/templates/a.yaml: "a: 2"
  lines:
    - helm template v1
    - helm template v1 --set wanted=false
    - helm template v2
    - helm template v9
    - helm template cut
    - helm template cut --set rest=abc
    - helm template tables --set a.b=1
    - helm template tables --set global=1
    - helm template tables --set global.a.b=1,d.global.a=1
    - helm template tables --set global.a=1,d.global.a.b=1

mistakes:
  files:
    c/values.yaml: "labels: {a: b, c: d}\n"
    c/templates/_helpers.tpl: |
      {{ define "port" }}{{ .Values.service.port }}{{ end }}
      {{ define "outer" }}{{ include "port" . }}{{ end }}
      {{ define "host" }}{{ required "Set a host" .Values.host }}{{ end }}
    c/templates/a.yaml: |
      kind: ConfigMap
      metadata:
        name: a
      {{- if .Values.indent }}
        labels:
          {{- toYaml .Values.labels | indent 4 }}
      {{- end }}
      {{ if .Values.nil }}{{ .Values.service.port }}{{ end }}
      {{ if .Values.include }}{{ include "outer" . }}{{ end }}
      {{ if .Values.unknown }}{{ include "absent" . }}{{ end }}
      {{ if .Values.required }}{{ include "host" . }}{{ end }}
      {{ if .Values.fail }}{{ fail "No: never" }}{{ end }}
      {{ if .Values.type }}{{ .Values.type | upper }}{{ end }}
      {{ if .Values.scope }}{{ with .Values.labels }}{{ .Release.Name }}{{ end }}{{ end }}
      {{ if .Values.tpl }}{{ tpl .Values.tpl . }}{{ end }}
      {{ if .Values.index }}{{ index .Values.absent 1 }}{{ end }}
    parse/templates/a.yaml: "a: 1\nb: {{ .Values.a | qoute }}"
    unclosed/templates/a.yaml: "{{ if .Values.a }}\na: 1\n"
    text/templates/a.yaml: hello
    name/templates/a.yaml: "metadata: {name: {a: b}}"
    old/Chart.yaml: "{apiVersion: v2, name: old, version: 1.0.0, kubeVersion: <1.20, deprecated: true}"
    nameless/Chart.yaml: "{apiVersion: v2, version: 1.0.0}"
    version/Chart.yaml: "{apiVersion: v2, name: a, version: one}"
    keywords/Chart.yaml: "{apiVersion: v2, name: a, version: 1.0.0, keywords: a}"
    values/values.yaml: "a:\n  b: 1\n c: 2\n"
    values/templates/a.yaml: ""
  lines:
    - helm template c --set indent=1
    - helm template c --set nil=1
    - helm template c --set include=1
    - helm template c --set unknown=1
    - helm template c --set required=1
    - helm template c --set fail=1
    - helm template c --set type=1
    - helm template c --set scope=1
    - helm template c --set-literal 'tpl={{ .Values.a.b }}'
    - helm template c --set-literal 'tpl={{ nope }}'
    - helm template c --set index=1
    - helm template c --set indent=1 --debug 2> /dev/null
    - helm template parse
    - helm template unclosed
    - helm template text
    - helm template name
    - helm template old
    - helm template nameless
    - helm template version
    - helm template keywords
    - helm template values
    - helm lint c --set required=1,fail=1
    - helm lint c --set indent=1
    - helm lint c --set nil=1
    - helm lint parse text values nameless absent

lint:
  files:
    good/templates/a.yaml: "kind: ConfigMap\nmetadata: {name: a}"
    fields/Chart.yaml: "{apiVersion: v9, version: x, icon: a b, maintainers: [{email: x}], sources: [x]}"
    fields/templates/a.yaml: ""
    v1/Chart.yaml: "{apiVersion: v1, name: v1, version: 1.0, type: application, maintainers: [{name: a, email: x}]}"
    indented/templates/a.yaml: "  kind: A\n  metadata: {name: a}"
    objects/templates/a.md: ""
    objects/templates/b.yaml: |
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: A_}}
    objects/templates/c.yaml: |
      kind: Service
      metadata: {name: 1a}
      ---
      kind: Namespace
      metadata: {name: a.b}
      ---
      kind: Role
      metadata: {name: a/b}
      {{- range list "extensions/v1beta1 Deployment" "extensions/v1beta1 DaemonSet" "extensions/v1beta1 Ingress" "apps/v1beta1 Deployment" "apps/v1beta2 Deployment" "apps/v1beta1 StatefulSet" "apps/v1beta2 StatefulSet" "networking.k8s.io/v1beta1 Ingress" "batch/v1beta1 CronJob" "policy/v1beta1 PodDisruptionBudget" }}
      ---
      apiVersion: {{ replace " " "\nkind: " . }}
      metadata: {name: a}
      spec: {selector: {matchLabels: {}}}
      {{- end }}
    objects/crds/a.yaml: "{apiVersion: apiextensions.k8s.io/v1, kind: Thing}"
    objects/crds/b.yaml: "a: b: c"
    parent/templates/a.yaml: ""
    parent/charts/child/templates/a.yaml: ""
  lines:
    - helm lint good
    - helm lint good --quiet
    - helm lint fields v1
    - helm lint indented --quiet
    - helm lint indented --strict
    - helm lint objects
    - helm lint parent --with-subcharts
