"""The tables of the figures about configuration."""

from simulation.lab.genesis import Genesis
from simulation.projection.subjects import config, manifest, secret
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.support.engine.problem_cases import play
from tests.support.engine.terminals import open_lab

READER = """kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
    - name: app
      image: nginx
      envFrom: [{configMapRef: {name: sale}}, {secretRef: {name: db}}]
      volumeMounts:
        - {name: sale, mountPath: /all}
        - {name: sale, mountPath: /one.txt, subPath: BANNER}
  volumes: [{name: sale, configMap: {name: sale}}]
END"""
PEEK = """kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: peek}
spec:
  restartPolicy: Never
  containers:
    - {name: app, image: busybox, command: [printenv, password], envFrom: [{secretRef: {name: db}}]}
END"""


def open_shop():
    return open_lab(Genesis(7, "shop-v2", content_of("shop-v2"), CREATED_AT))


def test_a_pod_holds_old_config_values_except_in_a_mounted_folder():
    lab = open_shop()
    create = "kubectl create configmap sale --from-literal=BANNER=old --from-literal=password=none"
    play(lab, [create, READER, 20, """kubectl patch cm sale -p '{"data":{"BANNER":"new"}}'""", 95])
    rows = config.read(lab.world)
    copies = rows["Pod/default/reader"]["copies"]
    assert rows["ConfigMap/default/sale"]["data"]["BANNER"] == "new"
    assert [(e["how"], e["at"], e["value"]) for e in copies if e["key"] == "BANNER"] == [
        ("variable", "BANNER", "old"),
        ("folder", "/all/BANNER", "new"),
        ("sub-path", "/one.txt", "old"),
    ]
    # The Secret has a key named password too, and its value wins.
    assert "open-sesame" not in str(rows)


def test_a_mounted_file_changes_when_its_countdown_ends():
    lab = open_shop()
    create = "kubectl create configmap sale --from-literal=BANNER=old"
    play(lab, [create, READER, 20, """kubectl patch cm sale -p '{"data":{"BANNER":"new"}}'""", 1])

    def copies():
        return {
            each["how"]: each for each in config.read(lab.world)["Pod/default/reader"]["copies"]
        }

    assert [how for how, each in copies().items() if "refreshes_at" in each] == ["folder"]
    due = copies()["folder"]["refreshes_at"]
    lab.advance(due - 1)
    assert copies()["folder"]["value"] == "old"
    lab.advance(due)
    assert copies()["folder"]["value"] == "new" and "refreshes_at" not in copies()["folder"]


def test_a_variable_outlives_its_key_without_revealing_a_secret():
    lab = open_shop()
    create = "kubectl create configmap sale --from-literal=BANNER=old"
    play(lab, [create, READER, 20, "kubectl delete cm/sale secret/db", 1])
    copies = config.read(lab.world)["Pod/default/reader"]["copies"]
    variables = {each["key"]: each["value"] for each in copies if each["how"] == "variable"}
    assert variables == {"BANNER": "", "password": ""}


def test_a_pod_shows_a_variable_that_is_written_in_its_spec():
    lab = open_shop()
    play(lab, ["kubectl run reader --image=nginx --env=BANNER=Hello", 20])
    assert config.read(lab.world)["Pod/default/reader"]["literals"] == {"BANNER": "Hello"}


def test_the_secret_table_shows_who_gets_a_value_but_never_the_value():
    lab = open_shop()
    role = "kubectl create role dev --verb=get,create --resource=pods,pods/log"
    binding = "kubectl create rolebinding mina --role=dev --user=mina"
    play(lab, [role, binding, PEEK, 20])
    rows = secret.read(lab.world)
    assert rows["Secret/default/db"] == {"keys": ["password"], "readers": []}
    assert rows["Namespace/default"] == {"create_pods": ["mina"], "read_logs": ["mina"]}
    (copy,) = rows["Pod/default/peek"]["copies"]
    assert (copy["at"], copy["is_logged"], copy["is_old"]) == ("password", True, False)
    assert "open-sesame" not in str(rows) and "b3Blbi1zZXNhbWU" not in str(rows)

    change = """kubectl patch secret db -p '{"stringData":{"password":"new"}}'"""
    play(lab, [change, "kubectl create rolebinding jun --clusterrole=edit --user=jun", 1])
    rows = secret.read(lab.world)
    (copy,) = rows["Pod/default/db-0"]["copies"]
    assert (copy["is_logged"], copy["is_old"]) == (False, True)
    assert rows["Secret/default/db"]["readers"] == ["jun"]


def test_the_manifest_table_reads_files_and_overlays_and_survives_broken_ones():
    lab = open_shop()
    lab.world.outside.files |= {
        "base/app.yaml": "{kind: Deployment, apiVersion: apps/v1, metadata: {name: app}, spec: {replicas: 2}}",
        "base/kustomization.yaml": "resources: [app.yaml]",
        "test/kustomization.yaml": "{resources: [../base], namespace: test}",
        "lost/kustomization.yaml": "resources: [../nowhere]",
        "broken.yaml": "kind: [",
        "odd.yaml": "[1]\n---\nkind: []\n---\n{kind: Service, metadata: 7, spec: text}",
    }
    play(lab, ["kubectl create service clusterip extra --tcp=80 --save-config", 1])
    found = {key: row["objects"] for key, row in manifest.read(lab.world).items()}
    app = {"kind": "Deployment", "ns": "default", "name": "app", "replicas": "2", "image": ""}
    assert found["File/base/app.yaml"] == found["Folder/base"] == [app]
    assert found["Folder/test"] == [app | {"ns": "test"}]
    assert found["Folder/lost"] is found["File/broken.yaml"] is None
    assert [each["kind"] for each in found["File/odd.yaml"]] == ["Service"]
    assert found["Applied"] == [{"kind": "Service", "ns": "default", "name": "extra"}]
