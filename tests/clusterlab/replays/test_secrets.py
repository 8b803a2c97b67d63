"""Replays mask secrets, and offer no copy of a lab that holds one."""

import base64
import shlex

import pytest

from clusterlab.replays.models import StoredReplay
from clusterlab.runtime.labs import lifecycle
from tests.support.server.replay_pages import commands, endings, output
from tests.support.server.replays import Demo

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_secrets_are_masked_and_turn_copies_off(demo):
    value = "hunter2-swordfish"
    demo.read(f"echo {value} | base64")
    demo.do("kubectl", argv=f"kubectl create secret generic db --from-literal=p={value}".split())
    demo.read("kubectl get secret db -o jsonpath={.data.p}")
    demo.read("kubectl get secret db -o jsonpath={.data.p} | base64 -d")
    demo.do("kubectl", argv=["kubectl", "run", "x", f"--image={value}"])
    demo.do("delete", kind="Secret", key="default/db")

    replay = demo.record()

    assert len(commands(replay)) == 6 and output(replay["chapters"][4]) == "••••••"
    assert "hunter" not in str(replay) and base64.b64encode(b"hunter").decode() not in str(replay)
    assert demo.client.get(f"{demo.url}/try").status_code == 404
    demo.manage(title="Secrets", allows_copies="on")
    assert demo.client.get(f"{demo.url}/try").status_code == 200


def test_a_secret_is_masked_in_the_steps_of_why(demo):
    demo.run("kubectl create secret generic db --from-literal=p=hunter2-swordfish")
    demo.do(
        "kubectl", 20, argv=["kubectl", "create", "deploy", "hunter2-swordfish", "--image=nope"]
    )

    replay = demo.record()

    assert "••••••" in str(replay["chapters"][2]["steps"]) and "hunter" not in str(replay)


SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"
CREATE = "kubectl create secret generic db"
LEAKS = {
    "unapplied": (SECRET + "stringData:\n  PASS: VALUE", "grep PASS s", "tail -n 1 s"),
    "quoted": (SECRET + "stringData:\n  p: 'VALUE' # note", "cut -d \"'\" -f 2 s | tail -n 1"),
    "invalid": (SECRET + "stringData:\np: VALUE\n\t[", "grep p: s"),
    "block": (SECRET + "stringData:\n  f: |\n    password=VALUE", "grep = s | cut -d= -f2"),
    "json": ('{"kind":"Secret","data":{"p":"BASE64"}}', "jq -r .data.p s | base64 -d"),
    "generator": ("secretGenerator:\n- name: s\n  literals:\n  - p=VALUE", "cat s"),
    "script": (f"{CREATE} \\\n  --from-literal=p=VALUE", "tail -n 1 s"),
    "here-document": ("", f"grep p: <<EOF\n{SECRET}stringData:\n  p: VALUE\nEOF"),
    "registry": ("", "PW=VALUE", "kubectl create secret docker-registry s --docker-username=u --docker-password=$PW"),
    "registry file": ('{"auths":{"r":{"password":"VALUE"}}}', f"{CREATE} --from-file=s", "jq .auths.r s"),
    "failed": ("", "echo -n VALUE > pw.txt", f"{CREATE} -n nope --from-file=pw.txt"),
    "mistyped": ("", f"mkdir d; cd d; echo VALUE > p; {CREATE} --oops --from-file k=./p; rm p"),
    "dry run": ("", "pw=VALUE", f'{CREATE} --from-literal "p=$pw" --dry-run=client -o jsonpath={{.data.p}}'),
    "env file": ("A=VALUE", f"{CREATE} -n nope --from-env-file=s", "cut -d= -f2 s"),
    "piped": ("", f"echo -n VALUE | {CREATE} -n nope --from-file=p=/dev/stdin"),
    "patch": ("", "P=VALUE", 'kubectl patch secret no -p "{stringData: {p: $P}}"'),
    "URL": ("VALUE", f"{CREATE} --from-file=s", "kubectl create cm c --from-literal=url=redis://u:VALUE@db -o yaml"),
    "escaped": ("", r"echo VALUE\$\' > p", f"{CREATE} --from-file=p"),
    "part": ("", "T=VALUE", f"{CREATE} --from-literal=header=Bearer-$T"),
    "helm flag": ("", "V=VALUE", "helm install a nope --set db.user=$V"),
    "helm file": ("db:\n  user: VALUE", "helm install a nope -f s", "cat s"),
    "short-lived": ("VALUE", f"{CREATE} --from-file=s; kubectl get secret db -o jsonpath={{.data.s}}; kubectl delete secret db", "cat s"),
}  # fmt: skip
"""The text of the file `s`, and the lines that follow."""


@pytest.mark.parametrize("prefix", ["Never-app-1", "swordfish"])
def test_a_value_is_masked_however_it_was_meant_to_reach_a_secret(prefix):
    demo, forms = Demo(lifecycle.open_lab("empty")), {}
    for number, (name, texts) in enumerate(LEAKS.items()):
        value = chr(ord("a") + number) + prefix
        forms[name] = value, (encoded := base64.b64encode(value.encode()).decode())
        text, *lines = (each.replace("VALUE", value).replace("BASE64", encoded) for each in texts)
        demo.do("save-file", name="s", text=text)
        demo.run(*lines, "cd; rm s; kubectl delete secret --all")

    replay = str(demo.record()["chapters"])

    assert [name for name, each in forms.items() if any(form in replay for form in each)] == []


def test_helms_values_are_masked_unless_the_picture_needs_them(demo):
    demo.run(
        "echo '{db: {users: [hunter2-swordfish]}, ingress: {host: plain.shop.local}}' > v.yaml",
        "helm install shop clusterlab/shop -f v.yaml",
        "helm upgrade shop clusterlab/shop --reuse-values --set replicaCount=2",
        "helm get values shop",
    )

    replay = demo.record()

    assert "hunter" not in str(replay)
    assert "host: plain.shop.local" in output(replay["chapters"][-1])


GENERATOR = "secretGenerator:\n- name: s\n  "
GENERATED = {
    "envs": ("kustomization.yaml", GENERATOR + "envs: [NAME]", "echo P=VALUE > NAME", "cat NAME", "kubectl kustomize ."),
    "env": ("kustomization.yml", GENERATOR + "env: NAME # old", "echo P=VALUE > NAME"),
    "files": ("Kustomization", GENERATOR + "files:\n  - a\n  - 'key=NAME'", "echo VALUE > NAME"),
    "nested": ("a/b/kustomization.yaml", GENERATOR + "envs:\n    - c/NAME", "mkdir a/b/c; echo P=VALUE > a/b/c/NAME"),
    "replaced": ("NAME.yaml", GENERATOR + "envs: [a, NAME]", "echo P=VALUE > NAME; cat NAME; echo P=next-one > NAME"),
    "flow": ("NAME.yaml", "{secretGenerator: [{name: s, env: NAME}]}", "echo P=VALUE > NAME"),
    "json": ("NAME.yaml", '{\n "secretGenerator": [\n  {"files": [\n   "NAME"\n  ]}]}', "echo VALUE > NAME"),
    "quoted literal": ("NAME.yaml", GENERATOR + 'literals:\n  - p="VALUE"', "tail -n 1 NAME.yaml"),
    "literal with a comma": ("NAME.yaml", GENERATOR + "literals:\n  - p=a,VALUE # note", "tail -n 1 NAME.yaml"),
    "flow literal": ("NAME.yaml", ' secretGenerator: [{literals: [a=b,\n"p=VALUE"]}]', "tail -n 1 NAME.yaml"),
    "long literal": ("NAME.yaml", GENERATOR + "literals:\n  - |\n    p=first\n    VALUE", "tail -n 1 NAME.yaml"),
    "patch": ("NAME.yaml", "- op: add\n  path: /stringData/p\n  value: VALUE", "cat NAME.yaml"),
}  # fmt: skip
"""A kustomization's name and text, and the lines that follow."""


def test_a_value_is_masked_however_an_unapplied_kustomization_names_it():
    demo = Demo(lifecycle.open_lab("empty"))
    values = {name: f"Kust-{number}-value" for number, name in enumerate(GENERATED)}
    for number, (name, texts) in enumerate(GENERATED.items()):
        path, text, *lines = (
            each.replace("VALUE", values[name]).replace("NAME", f"in{number}") for each in texts
        )
        demo.do("save-file", name=path, text=text)
        demo.run(*lines)

    replay = str(demo.record()["chapters"])

    assert [name for name, value in values.items() if value in replay] == []


@pytest.mark.parametrize("kind", ["secret", "configMap"])
def test_an_env_file_is_only_masked_and_turns_copies_off_if_a_secret_generator_names_it(demo, kind):
    demo.run("echo DB_PASSWORD=Kust-env-303 > .env")
    text = f"secretGenerator:\n- name: empty\n{kind}Generator:\n- name: db\n  envs: [.env]\n"
    demo.do("save-file", name="kustomization.yaml", text=text)
    demo.read("cat .env")

    shown = output(demo.record()["chapters"][-1])

    assert shown == ("DB_PASSWORD=••••••" if kind == "secret" else "DB_PASSWORD=Kust-env-303")
    assert StoredReplay.objects.get().allows_copies == (kind != "secret")


def test_a_secret_that_was_never_created_turns_copies_off(demo):
    demo.run("echo -n Fail-ed-555 > pw.txt")
    demo.do("kubectl", argv=f"{CREATE} -n nope --from-file=pw.txt".split())
    assert "Fail-ed" not in str(demo.record())
    assert not StoredReplay.objects.get().allows_copies


def test_config_maps_and_a_scenarios_own_secret_leave_copies_on():
    demo, patch = Demo(lifecycle.open_lab("shop-v2")), '{"data":{"color":"red"}}'
    for line in ("create configmap m --from-literal=color=blue", f"patch cm m -p '{patch}'"):
        demo.do("kubectl", argv=["kubectl", *shlex.split(line)])
    path = "/api/v1/namespaces/default/configmaps/m"
    demo.do("api", request={"method": "PATCH", "path": path, "body": patch, "patch_type": "merge"})
    demo.do("save-file", name="settings", text="color: green")
    demo.run("kubectl create cm names --from-literal=secret=db")
    demo.run("kubectl get cm,secret -o yaml | grep color")

    assert "color=blue" in commands(demo.record())[0]
    assert StoredReplay.objects.get().allows_copies


def test_ordinary_words_are_only_masked_where_they_are_a_secrets_value(demo):
    pairs = ("USER=shop", "N=1", "STAGE=production", "HOST=shop.local", "PW=secret")
    demo.run(
        " --from-literal=".join((CREATE, *pairs)), "kubectl set env deploy/pay --from=secret/db"
    )
    demo.do("add-worker", 60)
    public = ["curl http://shop.local/", "kubectl get deploy -o wide", "kubectl get secret"]
    public += ["kubectl create ns production", "kubectl scale deploy pay --replicas=1"]
    private = {
        "kubectl exec deploy/pay -- env | grep ^USER": "USER=••••••",
        "kubectl exec deploy/pay -- printenv N": "••••••",
        "kubectl exec deploy/pay -- sh -c 'echo $USER and $PW'": "•••••• and ••••••",
        "kubectl get secret db -o jsonpath={.data.HOST} | base64 -d": "••••••",
    }
    demo.run(*public, *private, "echo -n shop > user.txt")

    replay = demo.record()

    shown = {each["commands"][0][1]: output(each) for each in replay["chapters"][1:]}
    assert [line for line in public if "•" in shown.get(line, "•")] == []
    assert {line: shown[line] for line in private} == private
    assert "echo -n •••••• > user.txt" in shown and "•" not in str(endings(replay))


@pytest.mark.parametrize("scenario", ["shop-v2", "servers", "empty"])
def test_a_scenario_as_it_comes_can_be_copied(scenario):
    assert Demo(lifecycle.open_lab(scenario)).record()
    assert StoredReplay.objects.get().allows_copies


def test_a_lab_that_holds_its_own_key_is_never_copied(demo):
    demo.do("kubectl", argv=["bash", "-c", f"echo {demo.link.secret} > key.txt"])
    assert demo.link.secret not in str(demo.record())
    demo.manage(title="Key", allows_copies="on")
    assert demo.client.get(f"{demo.url}/try").status_code == 404
