topic: deployment
level: medium
kind: repair
minutes: 8
lesson: helm-says-deployed
choices:
  ns: [retail, brands, stores, markets]
  app: [books, music, games]
  other: [garden, sports, kitchen]
  new: [toys, shoes, coffee]
  tag: ["1.3", "1.5"]
  replicas: ["2", "3"]
  memory: [96Mi, 160Mi, 192Mi]
  count: ["2", "3"]
# `poison` is the value that broke {other}. Only `helm list` tells the failed release from its twin.
cases:
  - cause: missing-image
    third: image.tag=1.9
    fourth: resources.requests.memory=160Mi
    poison: "1.9"
    good: "2"
    bad: "3"
    working: "1.2"
    failed: outlet
    twin: preview
  - cause: too-large
    third: image.tag=1.3
    fourth: resources.requests.cpu=250
    poison: "250"
    good: "3"
    bad: "4"
    working: "1.3"
    failed: preview
    twin: outlet
  - cause: wrong-repository
    third: image.repository=shop.local/website
    fourth: image.tag=1.5
    poison: shop.local/website
    good: "2"
    bad: "3"
    working: "1.2"
    failed: preview
    twin: outlet
setup:
  - kubectl create namespace {ns}
  - >-
    helm -n {ns} install {app} clusterlab/shop
    --set image.tag=1.2,replicaCount={replicas},ingress.host={app}.shop.local,resources.requests.memory={memory}
  - helm -n {ns} install {twin} clusterlab/shop --set ingress.host={twin}.shop.local
  - helm -n {ns} install {other} clusterlab/shop --set image.tag=1.1,replicaCount=2,ingress.host={other}.shop.local --wait
  - helm -n {ns} upgrade {other} clusterlab/shop --reuse-values --set image.tag=1.2 --wait
  - helm -n {ns} install {failed} clusterlab/shop --set image.tag=0.9,ingress.host={failed}.shop.local --wait --timeout 10s || true
  - helm -n {ns} upgrade {other} clusterlab/shop --reuse-values --set {third}
  - wait 30s
  - helm -n {ns} upgrade {other} clusterlab/shop --reuse-values --set {fourth}
  - wait 15s
shows: release("{ns}/{failed}").status == "failed" && deployment("{ns}/{other}-web").updated == 1
healthy: ["{ns}/{app}-web", "{ns}/{other}-web", "{ns}/{new}-web"]
may_break:
  "{failed}-web": The task uninstalls this release.
  published {new}.shop.local: The task installs a release with this host.
checks:
  upgraded:
    points: 2
    expect: >-
      release("{ns}/{app}").status == "deployed" && release("{ns}/{app}").revision > 1
      && release("{ns}/{app}").values["image.tag"] == "{tag}"
      && release("{ns}/{app}").values["replicaCount"] == "{replicas}"
      && release("{ns}/{app}").values["ingress.host"] == "{app}.shop.local"
      && release("{ns}/{app}").values["resources.requests.memory"] == "{memory}"
      && deployment("{ns}/{app}-web").ready == {replicas} && pods("{ns}/{app}-web").all(p, p.image == "shop.local/web:{tag}")
      && request("http://{app}.shop.local/").code == 200
    within: 40s
    near:
      missing: '!release("{ns}/{app}").exists'
      failed: release("{ns}/{app}").status != "deployed"
      lost: >-
        !["replicaCount", "ingress.host", "resources.requests.memory"].all(name, name in release("{ns}/{app}").values)
      reinstalled: release("{ns}/{app}").revision == 1 && release("{ns}/{app}").values["image.tag"] == "{tag}"
      bypassed: >-
        deployment("{ns}/{app}-web").image == "shop.local/web:{tag}" && release("{ns}/{app}").values["image.tag"] == "1.2"
    values:
      revision: release("{ns}/{app}").revision
      image: deployment("{ns}/{app}-web").image
      ready: deployment("{ns}/{app}-web").ready
  restored:
    points: 2
    expect: >-
      release("{ns}/{other}").status == "deployed" && release("{ns}/{other}").revision > 4
      && release("{ns}/{other}").values["image.tag"] == "{working}"
      && !release("{ns}/{other}").values.exists(name, release("{ns}/{other}").values[name] in ["{poison}", "160Mi"])
      && deployment("{ns}/{other}-web").updated == 2 && deployment("{ns}/{other}-web").ready == 2
      && pods("{ns}/{other}-web").all(p, p.image == "shop.local/web:{working}")
      && request("http://{other}.shop.local/").code == 200
    within: 40s
    near:
      missing: release("{ns}/{other}").revision < 4
      bypassed: release("{ns}/{other}").revision == 4 && pods("{ns}/{other}-web").all(p, p.ready)
      broken: pods("{ns}/{other}-web").exists(p, !p.ready)
      failed: release("{ns}/{other}").status != "deployed"
      drifted: deployment("{ns}/{other}-web").image != "shop.local/web:" + release("{ns}/{other}").values["image.tag"]
      older: release("{ns}/{other}").values["image.tag"] != "{working}"
    values:
      revision: release("{ns}/{other}").revision
      image: deployment("{ns}/{other}-web").image
      stored: release("{ns}/{other}").values["image.tag"]
  removed:
    points: 1
    expect: >-
      (!release("{ns}/{failed}").exists || release("{ns}/{failed}").status == "uninstalled")
      && ["Deployment", "Service", "Ingress"].all(kind, !object(kind, "{ns}/{failed}-web").exists)
    within: 10s
    near:
      leftovers: '!release("{ns}/{failed}").exists'
      bypassed: '!deployment("{ns}/{failed}-web").exists'
      installed: "true"
  installed:
    points: 1
    expect: >-
      release("{ns}/{new}").status == "deployed"
      && release("{ns}/{new}").values["replicaCount"] == "{count}"
      && release("{ns}/{new}").values["ingress.host"] == "{new}.shop.local"
      && deployment("{ns}/{new}-web").ready == {count} && request("http://{new}.shop.local/").pod.startsWith("{new}-web")
    within: 40s
    near:
      bypassed: '!release("{ns}/{new}").exists && deployment("{ns}/{new}-web").exists'
      missing: '!release("{ns}/{new}").exists'
      failed: release("{ns}/{new}").status != "deployed"
      values: '!["replicaCount", "ingress.host"].all(name, name in release("{ns}/{new}").values)'
    values:
      ready: deployment("{ns}/{new}-web").ready
      code: request("http://{new}.shop.local/").code
  kept:
    unchanged:
      - release("{ns}/{twin}").values
      - release("{ns}/{twin}").status
      - '["Deployment", "Service", "Ingress"].map(kind, object(kind, "{ns}/{twin}-web").spec)'
    near:
      changed: "true"
hints: [upgraded, upgraded, restored, restored, restored, removed, installed, installed]
solution:
  - helm -n {ns} list
  - &upgrade helm -n {ns} upgrade {app} clusterlab/shop --reuse-values --set image.tag={tag}
  - kubectl -n {ns} get pods -l app={other}-web
  - helm -n {ns} history {other}
  - helm -n {ns} get values {other} --revision 3
  - &rollback helm -n {ns} rollback {other} {good}
  - &uninstall helm -n {ns} uninstall {failed}
  - helm show values clusterlab/shop
  - &install helm -n {ns} install {new} clusterlab/shop --set replicaCount={count},ingress.host={new}.shop.local
also:
  - - helm -n {ns} get values {app} -o yaml > {app}.yaml
    - helm -n {ns} upgrade {app} clusterlab/shop -f {app}.yaml --set image.tag={tag} --wait
    - helm -n {ns} get values {other} --revision {good} -o yaml > {other}.yaml
    - helm -n {ns} upgrade {other} clusterlab/shop -f {other}.yaml
    - helm -n {ns} uninstall {failed} --keep-history
    - helm pull clusterlab/shop --untar
    - helm -n {ns} upgrade --install {new} ./shop --set replicaCount={count} --set ingress.host={new}.shop.local
  # The first upgrade loses the values, and a rollback brings them back.
  - - &forgetful helm -n {ns} upgrade {app} clusterlab/shop --set image.tag={tag}
    - helm -n {ns} rollback {app} 1
    - helm -n {ns} upgrade {app} clusterlab/shop --reset-then-reuse-values --set image.tag={tag}
    - helm -n {ns} rollback {other} {bad}
    - *rollback
    - *uninstall
    - *install
partial:
  careless:
    earns: [removed]
    do:
      - *forgetful
      - helm -n {ns} rollback {other} {bad}
      - *uninstall
      - helm -n {ns} install {new} clusterlab/shop --set replicas={count},host={new}.shop.local
    says: {upgraded: lost, restored: broken, installed: values}
  too-far:
    earns: [upgraded]
    do:
      - *upgrade
      - helm -n {ns} rollback {other} 1
      - kubectl -n {ns} delete secrets -l name={failed}
    says: {restored: older, removed: leftovers, installed: missing}
  behind-helms-back:
    earns: [upgraded, restored, removed, installed]
    do: [*upgrade, *rollback, *uninstall, *install, "kubectl -n {ns} set resources deployment/{app}-web --requests=memory=64Mi"]
    says: {stays-healthy: drifted}
  patched-after-rollback:
    earns: []
    do:
      - helm -n {ns} rollback {other} 1
      - kubectl -n {ns} set image deployment/{other}-web web=shop.local/web:{working}
      - kubectl -n {ns} set image deployment/{twin}-web web=shop.local/web:1.1
    says: {restored: drifted, kept: changed}
  elsewhere:
    earns: [upgraded, restored, removed]
    do:
      - *upgrade
      - *rollback
      - *uninstall
      - helm install {new} clusterlab/shop --set replicaCount={count},ingress.host={new}.shop.local
    says: {installed: wrong-namespace}
  without-helm:
    earns: []
    do:
      - kubectl -n {ns} set image deployment/{app}-web web=shop.local/web:{tag}
      - kubectl -n {ns} rollout undo deployment/{other}-web --to-revision={good}
      - kubectl -n {ns} delete deployment,service,ingress {failed}-web
      - helm template {new} clusterlab/shop --set replicaCount={count},ingress.host={new}.shop.local | kubectl -n {ns} apply -f -
    says: {upgraded: bypassed, restored: bypassed, removed: bypassed, installed: bypassed}
  started-over:
    earns: []
    do:
      - helm -n {ns} get values {app} -o yaml > {app}.yaml
      - helm -n {ns} uninstall {app} {other} outlet preview
      - helm -n {ns} install {app} clusterlab/shop -f {app}.yaml --set image.tag={tag}
    says: {upgraded: reinstalled, restored: missing, kept: changed}
