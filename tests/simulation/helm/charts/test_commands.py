"""`helm create`, and the commands for the bundled repository."""

import json

import pytest
import yaml

from simulation.helm.charts.bundled import repository_charts
from simulation.helm.charts.repositories import BUNDLED_URL
from simulation.lab.terminal_input import handle_line
from tests.fuzz.costly import helm_template
from tests.simulation.helm.charts.recordings import STARTER_ARGUMENTS, STARTER_OBJECTS
from tests.support.engine.terminals import a_lab, typed

NO_DOWNLOAD = "ClusterLab doesn't download anything"


@pytest.fixture
def lab():
    return a_lab()


@pytest.mark.parametrize("arguments", STARTER_ARGUMENTS, ids=lambda text: text[:25])
def test_a_new_chart_renders_the_same_objects_as_real_helms(lab, arguments):
    output = typed(lab, f"helm create web > /dev/null; helm template {arguments}")

    expected = json.loads(STARTER_OBJECTS.read_text("utf-8"))[arguments]
    assert list(yaml.safe_load_all(output.stdout)) == expected


def test_a_chart_is_created_and_found_from_the_working_directory(lab):
    typed(lab, "mkdir work; cd work; helm create web; cd web/templates")

    assert "0 chart(s) failed" in typed(lab, "helm lint .. --strict").stdout
    assert "name: a-web" in typed(lab, "helm template a ~/work/web -f ../values.yaml").stdout
    assert "Overwriting" in typed(lab, "helm create ../../web").stderr


def test_templates_see_the_current_contexts_namespace(lab):
    typed(lab, "kubectl config set-context --current --namespace shop")

    assert "a: shop" in typed(lab, helm_template("a: {{ .Release.Namespace }}")).stdout


def test_a_new_chart_installs_serves_and_passes_its_test(lab):
    assert typed(lab, "helm create site; helm install a site --wait && helm test a").status == 0

    assert "nginx" in typed(lab, "kubectl exec deploy/a-site -- curl -s a-site").stdout


@pytest.mark.parametrize("name", ["'a b'", "file", "/", "file/a"])
def test_create_refuses_a_bad_name_and_writes_nothing(lab, name):
    typed(lab, "touch file")

    assert typed(lab, f"helm create {name}").status == 1
    assert list(lab.world.outside.files) == ["file"]


@pytest.mark.parametrize("name", repository_charts())
def test_a_bundled_chart_is_found_and_renders_the_same_after_it_is_pulled(lab, name):
    assert f"clusterlab/{name}" in typed(lab, f"helm search repo {name.upper()}").stdout
    assert typed(lab, f"helm pull clusterlab/{name} --untar -d a --untardir b").text == ""

    pulled = typed(lab, f"helm template a/b/{name}").stdout
    assert "kind:" in pulled and pulled == typed(lab, f"helm template clusterlab/{name}").stdout
    assert typed(lab, f"helm lint --strict a/b/{name}").status == 0
    assert "already exists" in typed(lab, f"helm pull clusterlab/{name} --untar -d a/b").stderr


def test_the_bundled_repository_can_be_removed_and_added_under_another_name(lab):
    typed(lab, "helm repo remove clusterlab")
    assert typed(lab, "helm search repo").stderr == "Error: no repositories configured\n"

    typed(lab, f"helm repo add mine {BUNDLED_URL}/")

    assert '"mine" chart repository' in typed(lab, "helm repo update").stdout
    assert json.loads(typed(lab, "helm repo list -o json").stdout)[0]["name"] == "mine"
    assert "name: shop" in typed(lab, "helm show chart mine/shop").stdout
    assert "repo clusterlab not found" in typed(lab, "helm show chart clusterlab/shop").stderr


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("helm repo add other https://charts.other.example", NO_DOWNLOAD),
        ("helm template a other/redis", NO_DOWNLOAD),
        ("helm template a redis --repo https://charts.other.example", NO_DOWNLOAD),
        ("helm show values oci://registry.other.example/redis", NO_DOWNLOAD),
        ("helm pull https://charts.other.example/redis-1.0.0.tgz --untar", NO_DOWNLOAD),
        ("helm search repo redis", "only searches the charts that it includes"),
        ("helm pull clusterlab/shop", "Try: helm pull clusterlab/shop --untar"),
        ("helm template shop-1.0.0.tgz", "is not simulated"),
        ("helm template clusterlab/shop --version 99", "no chart version found for shop-99"),
        ("helm template clusterlab/redis", "no chart name found"),
        ("helm create c; echo {} > c/values.schema.json; helm template c", "doesn't check values"),
        ("helm create c; echo '{{ toToml . }}' > c/templates/a.yaml; helm template c", "toToml is not simulated"),
    ],
)  # fmt: skip
def test_the_lab_says_what_it_does_not_have(lab, line, expected):
    assert expected in typed(lab, line).stderr


def test_a_warning_about_the_values_comes_before_the_manifest():
    response = handle_line(a_lab(), "helm template clusterlab/shop --set replicaCount.a=1")

    assert "skipped value for shop.replicaCount" in response["before"]
