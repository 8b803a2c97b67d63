"""A new block disk has a lost+found directory, which some databases refuse in their data directory."""

import pytest

from tests.support.engine.pods import apply, pod, sh
from tests.support.engine.terminals import a_lab, typed

DATA = "/var/lib/postgresql/data"
PASSWORDS = [{"name": f"{each}_PASSWORD", "value": "x"} for each in ("POSTGRES", "MYSQL_ROOT")]


def database(name, image="postgres:17", kind="zonal-disk", mount={}, spec={}, **fields):
    claim = {
        "storageClassName": kind,
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    mounts = [{"name": "v", "mountPath": DATA, **mount}]
    container = {"name": "c", "image": image, "env": PASSWORDS, "volumeMounts": mounts, **fields}
    volume = {"name": "v", "persistentVolumeClaim": {"claimName": name}}
    return (
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": name},
            "spec": claim,
        },
        pod(name, container, volumes=[volume], **spec),
    )


@pytest.fixture(scope="module")
def lab():
    lab, mysql = a_lab(), {"mountPath": "/var/lib/mysql"}
    clean = sh(
        "rm -rf /v/lost+found", name="clean", volumeMounts=[{"name": "v", "mountPath": "/v"}]
    )
    apply(
        lab,
        *database("root"),
        *database("directory", kind="standard"),
        *database("sub-path", mount={"subPath": "pg"}),
        *database("pgdata", env=[*PASSWORDS, {"name": "PGDATA", "value": f"{DATA}/pg"}]),
        *database("cleaned", spec={"initContainers": [clean]}),
        *database("mysql5", "mysql:5.7", mount=mysql),
        *database("ignored", "mysql:5.7", mount=mysql, args=["--ignore-db-dir=lost+found"]),
        *database("mysql8", "mysql:8.4", mount=mysql),
        wait=90,
    )
    return lab


@pytest.mark.parametrize(
    ("name", "logged"),
    [
        ("root", "It contains a lost+found directory"),
        ("mysql5", "the data directory has files in it"),
        *((name, "ready to accept") for name in ("directory", "sub-path", "pgdata", "cleaned")),
        *((name, "ready for connections") for name in ("ignored", "mysql8")),
    ],
)
def test_a_database_starts_only_if_it_can_live_with_lost_and_found(lab, name, logged):
    assert logged in typed(lab, f"kubectl logs {name}").stdout


def test_the_directory_is_visible(lab):
    assert typed(lab, f"kubectl exec pgdata -- ls {DATA}").stdout.split() == ["lost+found", "pg"]
