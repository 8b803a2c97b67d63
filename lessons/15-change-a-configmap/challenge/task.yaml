topic: configuration
level: easy
kind: build
minutes: 5
lab: {scenario: shop-v2, adds: ./lab.yaml, control_plane: 1}
choices:
  name: [notice, promo, news]
  text: [Free gift, New mugs, Last day]
files: [web.yaml]
setup:
  - kubectl create secret generic db-login --from-literal=DB_PASSWORD=open-sesame
  - kubectl delete deployment web
  - &apply kubectl apply -f web.yaml
healthy: [web]
checks:
  stored:
    points: 1
    expect: object("ConfigMap", "{name}").data.BANNER == "{text}" && request("http://shop.local/").body.contains("{text}")
    within: 90s
    near:
      missing: &missing '!object("ConfigMap", "{name}").exists'
      path: &path >-
        object("Deployment", "web").spec.template.spec.containers.exists(c,
        c.volumeMounts.all(m, !has(m.subPath) && !(m.mountPath in ["/etc/shop", "/etc/shop/"])))
    values: &mounted
      path: object("Deployment", "web").spec.template.spec.containers[0].volumeMounts[0].mountPath
  follows:
    points: 1
    do:
      - >-
        kubectl patch configmap {name} -p '{"data":{"BANNER":"SOLD OUT"}}'
    expect: >-
      pods("web").all(p, file(p.name, "/etc/shop/BANNER") == "SOLD OUT" && p.age >= seconds())
      && request("http://shop.local/").body.contains("SOLD OUT")
    within: 100s
    near:
      missing: *missing
      path: *path
      overridden: env("web", "BANNER") != "" && file("web", "/etc/shop/BANNER") == "SOLD OUT"
      variable: env("web", "BANNER") != ""
    values: *mounted
result:
  do:
    - >-
      kubectl patch configmap {name} -p '{"data":{"BANNER":"SOLD OUT"}}'
    - wait 100s
  measure: >-
    request("http://shop.local/").body.contains("SOLD OUT") ? (asked("shop.local/") - failing("shop.local/")) * 60 : 0
  better: higher
solution:
  - &create kubectl create configmap {name} --from-literal=BANNER="{text}"
  - sed -i '/ env:/,$d' web.yaml
  - &mount |-
    cat >> web.yaml <<EOF
              volumeMounts:
                - name: settings
                  mountPath: /etc/shop
          volumes:
            - name: settings
              configMap:
                name: {name}
    EOF
  - *apply
also:
  - [*mount, *apply, *create, kubectl set env deployment/web BANNER-]
partial:
  variable:
    earns: [stored]
    do: [*create, "kubectl set env deployment/web --from=configmap/{name}"]
    says: {follows: variable}
  mounted-as-the-file:
    earns: []
    do: [*create, "sed -i '/ env:/,$d' web.yaml", *mount, "sed -i 's|/etc/shop|/etc/shop/BANNER|' web.yaml", *apply]
    says: {stored: path, follows: path}
  both:
    earns: [stored]
    do: [*create, *mount, *apply]
    says: {follows: overridden}
