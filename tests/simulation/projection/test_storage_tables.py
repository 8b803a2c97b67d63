"""The tables behind the `volumes` and `statefulset` figures."""

import pytest

from simulation.kernel.units import SECOND
from simulation.projection.subjects import statefulset, volumes
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab

DATABASE = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders}
spec: {storageClassName: CLASS, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: databases
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: orders}}
        - {name: scratch, emptyDir: {}}
      containers:
        - name: postgres
          image: postgres:18
          env: [{name: POSTGRES_USER, value: shop}, {name: POSTGRES_PASSWORD, value: secret}]
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql}, {name: scratch, mountPath: /scratch}]
"""


def database_lab(storage_class="standard"):
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", DATABASE.replace("CLASS", storage_class))
    lab.advance(lab.now + 40 * SECOND)
    return lab


def sql(lab, statement):
    run(lab, f'kubectl exec db-0 -- psql -U shop -c "{statement}"')


def volume_of_claim(lab):
    rows = volumes.read(lab.world)
    return rows[f"PersistentVolume/{rows['PersistentVolumeClaim/default/orders']['volume']}"]


@pytest.mark.parametrize(("storage_class", "is_remote"), [("standard", False), ("nfs-csi", True)])
def test_a_volume_shows_where_it_is_and_the_orders_that_it_holds(storage_class, is_remote):
    lab = database_lab(storage_class)
    sql(lab, "CREATE TABLE orders (id serial, customer text, item text)")
    sql(lab, "INSERT INTO orders (item, customer) VALUES ('Mug', 'Mina'), ('Cap', NULL)")
    volume = volume_of_claim(lab)
    assert volume["orders"] == [["1", "Mug", "Mina"], ["2", "Cap", ""]]
    assert (volume["is_remote"], volume["node"].startswith("worker-")) == (is_remote, not is_remote)
    assert volumes.read(lab.world)[f"StorageClass/{storage_class}"]["is_local"] != is_remote


def test_a_table_with_other_columns_or_a_damaged_file_has_no_orders():
    lab = database_lab()
    sql(lab, "CREATE TABLE orders (total integer)")
    sql(lab, "INSERT INTO orders (total) VALUES (5)")
    assert (volume_of_claim(lab)["is_database"], volume_of_claim(lab)["orders"]) == (True, [])
    run(lab, "kubectl exec db-0 -- sh -c 'echo x > /var/lib/postgresql/18/docker/base/data.json'")
    assert volume_of_claim(lab)["orders"] == []


def test_a_pod_shows_its_claims_and_the_files_in_its_empty_dir():
    lab = database_lab()
    run(lab, "kubectl exec db-0 -- sh -c 'echo x > /scratch/note'")
    run(lab, "kubectl delete pvc orders --wait=false")
    rows = volumes.read(lab.world)
    pod = rows["Pod/default/db-0"]
    assert (pod["claims"], [each["files"] for each in pod["empty_dirs"]]) == (
        ["default/orders"],
        [1],
    )
    assert [(each["name"], each["first_file"]) for each in pod["empty_dirs"]] == [
        ("scratch", "note")
    ]
    assert pod["empty_dirs"][0]["mounts"] == {"postgres": "/scratch"}
    assert rows["PersistentVolumeClaim/default/orders"]["status"] == "Terminating"


@pytest.mark.parametrize(("mounted", "expected"), [("data", False), ("scratch", True)])
def test_a_pod_shows_whether_it_mounts_its_claim(mounted, expected):
    lab = a_lab()
    manifest = DATABASE.replace("name: data, mountPath", f"name: {mounted}, mountPath")
    run(lab, "kubectl apply -f m.yaml", manifest.replace("CLASS", "standard"))
    lab.advance(lab.now + 5 * SECOND)
    assert volumes.read(lab.world)["Pod/default/db-0"]["has_unmounted_claim"] == expected


def test_a_stateful_sets_pod_has_a_name_once_a_headless_service_selects_it():
    lab = database_lab()
    run(lab, "kubectl create service clusterip databases --clusterip=None")
    lab.advance(lab.now + 5 * SECOND)
    assert statefulset.read(lab.world)["default/db"]["resolves"] == []
    run(lab, "kubectl set selector service databases app=db")
    lab.advance(lab.now + 5 * SECOND)
    assert statefulset.read(lab.world)["default/db"]["resolves"] == ["db-0"]


def test_a_stateful_set_shows_the_host_name_that_each_deployment_calls():
    lab = a_lab()
    run(lab, "kubectl apply -f m.yaml", DATABASE.replace("CLASS", "standard"))
    run(lab, "kubectl set env deployment/web DB_HOST=db-0.databases")
    run(lab, "kubectl set env deployment/cart CACHE_HOST=cache")
    row = statefulset.read(lab.world)["default/db"]
    assert (row["service"], row["hosts"]) == ("databases", {"web": "db-0.databases"})
    assert row["image"] == "postgres:18"
