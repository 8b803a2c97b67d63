"""No flag is taken and then forgotten: it is read, or does no harm, or is refused."""

import pytest

from simulation.kubectl.cli import flags
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.verbs import GLOBAL_FLAGS, VERBS
from tests.support.engine.kubectl_lines import LINES
from tests.support.engine.lines_files import FILES
from tests.support.engine.quorum import without_a_quorum
from tests.support.engine.terminals import a_lab, typed

READ_BY = """
kubectl annotate pods --all --field-selector=metadata.name=report --list
kubectl annotate pods report a=c --overwrite
kubectl annotate -f cm.yaml a=b
kubectl api-resources --verbs=list --sort-by=name
kubectl apply -f cm.yaml
kubectl auth can-i get pods -q
kubectl auth can-i get pods --subresource=log
kubectl auth can-i --list --no-headers
kubectl auth can-i list pods -A
kubectl create rolebinding b --role=r --user=u --dry-run=client -o yaml > b.yaml ; kubectl auth reconcile -f b.yaml ; kubectl auth reconcile -f b.yaml --remove-extra-subjects
kubectl create role r --verb=get --resource=pods --dry-run=client -o yaml > r.yaml ; kubectl auth reconcile -f r.yaml ; kubectl auth reconcile -f r.yaml --remove-extra-permissions
kubectl autoscale deploy web --max=3 --cpu=50% --memory=70%
kubectl create -f cm.yaml
kubectl create configmap a --from-env-file=a.env
kubectl create token default --bound-object-kind=Pod --bound-object-name=report
kubectl describe -f cm.yaml
kubectl describe -k .
kubectl get -f cm.yaml
kubectl set selector -f cm.yaml a=b
kubectl set selector svc --all a=b
kubectl set selector svc -l a=b a=b
kubectl set serviceaccount -f web.yaml default
kubectl set serviceaccount deploy --all default
kubectl set serviceaccount deploy -l a=b default
kubectl set subject -f cm.yaml --user=a --group=b --serviceaccount=a:b
kubectl create rolebinding rb --clusterrole=view --user=x ; kubectl set subject rolebindings --all --user=a -o name
kubectl set subject rolebindings -l a=b --user=a
kubectl create ingress x --rule=a/b=c:80 --annotation=a=b
kubectl create namespace a
kubectl create quota q --hard=pods=1
kubectl create secret generic a --from-env-file=a.env
kubectl create service externalname x --external-name=a.b
kubectl delete -f cm.yaml
kubectl diff -f cm.yaml
kubectl drain worker-3 --ignore-daemonsets
kubectl drain -l a=b
kubectl exec report -q -- hostname
kubectl expose -f web.yaml --port=80 --name=w2 --external-ip=1.2.3.4
kubectl expose deploy/web --port=80 --name=w3 --overrides={} --override-type=merge
kubectl apply -f csr.yaml ; kubectl certificate approve -f csr.yaml --force
kubectl apply -f csr.yaml ; kubectl certificate deny -f csr.yaml --force
kubectl set env deploy/web --from=configmap/kube-root-ca.crt --keys=ca.crt --prefix=A_
kubectl label -f cm.yaml a=b
kubectl patch -f cm.yaml -p {}
kubectl patch deploy web --patch-file=p.json
kubectl replace --force -f web.yaml
kubectl rollout history deploy -l a=b
kubectl rollout resume deploy -l a=b
kubectl rollout status ds/kube-proxy -n kube-system
kubectl rollout status deploy/web -w=false
kubectl rollout undo deploy -l a=b
kubectl rollout pause -f web.yaml
kubectl rollout restart -f web.yaml
kubectl rollout resume -f web.yaml
kubectl rollout pause deploy/web ; kubectl rollout resume deploy/web -o name
kubectl set image deploy/web web=nginx:1.25 ; kubectl rollout undo deploy/web --to-revision=1
kubectl rollout status -f web.yaml --revision=1
kubectl rollout undo -f web.yaml --to-revision=1
kubectl run n --image=nginx --rm --attach
kubectl scale -f web.yaml --replicas=2
kubectl set env deploy --all A=b
kubectl set image deploy --all web=nginx
kubectl set resources deploy --all --limits=cpu=2
kubectl set env -f web.yaml A=b
kubectl set image -f web.yaml web=nginx:1.25
kubectl set resources -f web.yaml --limits=cpu=2
kubectl taint nodes -l a=b x=y:NoSchedule --overwrite
kubectl uncordon -l a=b
kubectl wait --for=delete -f cm.yaml
kubectl apply set-last-applied -f web.yaml --create-annotation
""".strip().splitlines()
"""Lines that reach what the other tests' lines do not."""


def flags_of(specification: str) -> list[str]:
    """Return the names of the flags of a table."""
    return [word.partition("=")[0].partition(":")[0] for word in specification.split()]


@pytest.fixture(scope="module")
def asked() -> set[tuple[str, str]]:
    """Return (verb, flag) of all flags that were asked for while many lines were typed."""
    seen: set[tuple[str, str]] = set()
    values, given = ParsedCommand.values, ParsedCommand.has_flag

    def noted_values(call: ParsedCommand, name: str) -> tuple[str, ...]:
        seen.add((call.verb, name))
        return values(call, name)

    def noted_given(call: ParsedCommand, name: str) -> bool:
        seen.add((call.verb, name))
        return given(call, name)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ParsedCommand, "values", noted_values)
        patch.setattr(ParsedCommand, "has_flag", noted_given)
        for line in (*READ_BY, *(line for _, line, _ in LINES)):
            lab = a_lab()
            for each in line.split(" ; "):
                typed(lab, each, {**FILES, "a.env": "A=b", "p.json": "{}"}, 1_000)
        typed(without_a_quorum(), "kubectl get pods", patience=100)
    return seen


@pytest.mark.slow
@pytest.mark.parametrize(
    "verb", [verb for verb in VERBS if verb not in flags.FLAG_CHECK_EXEMPT_VERBS]
)
def test_each_flag_of_a_verb_is_read_or_harmless_or_refused(verb, asked):
    known = {**flags.IGNORED_FLAGS, **flags.UNSUPPORTED_FLAGS}

    forgotten = [
        flag
        for flag in flags_of(VERBS[verb])
        if (verb, flag) not in asked and flag not in known and f"{verb} {flag}" not in known
    ]

    assert forgotten == []


@pytest.mark.slow
def test_each_global_flag_is_read_or_harmless_or_refused(asked):
    read = {flag for _, flag in asked}

    assert [
        each
        for each in flags_of(GLOBAL_FLAGS)
        if each not in {*read, *flags.IGNORED_FLAGS, *flags.UNSUPPORTED_FLAGS}
    ] == []


def test_every_flag_note_refers_to_an_existing_flag():
    known = {
        flag
        for specification in (GLOBAL_FLAGS, *VERBS.values())
        for flag in flags_of(specification)
    }
    known |= {f"{verb} {flag}" for verb in VERBS for flag in flags_of(VERBS[verb])}

    assert [
        each for each in (*flags.IGNORED_FLAGS, *flags.UNSUPPORTED_FLAGS) if each not in known
    ] == []
    assert set(flags.IGNORED_FLAGS) & set(flags.UNSUPPORTED_FLAGS) == set()
    assert all(flags.IGNORED_FLAGS.values())


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kubectl get pods --token=abc", "kubectl get --token is not simulated in ClusterLab."),
        (
            "kubectl apply --prune -f cm.yaml",
            "kubectl apply --prune is not simulated in ClusterLab. Try: kubectl delete -f FILE",
        ),
        (
            "kubectl get pods -v=8",
            "kubectl get -v=8 is not simulated in ClusterLab. Try: kubectl get --raw PATH",
        ),
    ],
)
def test_an_unsimulated_flag_is_refused_with_an_alternative(line, expected):
    result = typed(a_lab(), line, FILES)

    assert (result.stderr, result.status) == (f"{expected}\n", 1)


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        (
            "kubectl scale deploy web --replicas=abc",
            'invalid argument "abc" for "--replicas" flag: strconv.ParseInt: parsing "abc": invalid syntax',
        ),
        (
            "kubectl create deployment x --image=a -r abc",
            'invalid argument "abc" for "-r, --replicas" flag: strconv.ParseInt: parsing "abc": invalid syntax',
        ),
        (
            "kubectl wait pod/report --timeout=5x",
            'invalid argument "5x" for "--timeout" flag: time: unknown unit "x" in duration "5x"',
        ),
        (
            "kubectl get pods --all-namespaces=maybe",
            'invalid argument "maybe" for "-A, --all-namespaces" flag: strconv.ParseBool: parsing "maybe": invalid syntax',
        ),
    ],
)
def test_a_value_of_the_wrong_kind_is_refused_before_anything_happens(line, problem):
    result = typed(a_lab(), line)

    verb = " ".join(line.split()[1:3] if "create" in line else line.split()[1:2])
    assert result.stderr == f"error: {problem}\nSee 'kubectl {verb} --help' for usage.\n"


def test_a_deprecated_flag_gets_a_warning():
    lab = a_lab()

    recorded = typed(lab, "kubectl set image deploy/web web=shop.local/web:1.5 --record")
    scaled = typed(lab, "kubectl autoscale deploy web --max=3 --cpu-percent=50")
    dry = typed(lab, "kubectl create ns shop --dry-run")

    assert (
        recorded.stderr
        == "Flag --record has been deprecated, --record will be removed in the future\n"
    )
    assert scaled.stderr.startswith(
        "Flag --cpu-percent has been deprecated, Use --cpu with percentage"
    )
    assert "] --dry-run is deprecated and can be replaced with --dry-run=client.\n" in dry.stderr
    assert dry.stdout == "namespace/shop created (dry run)\n"


def test_record_works_on_an_object_without_annotations():
    lab = a_lab()
    typed(lab, "kubectl create service clusterip bare --tcp=80")

    typed(lab, "kubectl set selector svc bare app=web --record")

    assert "change-cause: kubectl set selector" in typed(lab, "kubectl get svc bare -o yaml").stdout


def test_record_notes_the_line_as_the_cause_of_the_revision():
    lab = a_lab()

    typed(lab, "kubectl set image deploy/web web=shop.local/web:1.5 --record")
    lab.advance(lab.now + 1_000)

    history = typed(lab, "kubectl rollout history deploy/web").stdout
    assert (
        "2         kubectl set image deploy/web web=shop.local/web:1.5 --record=true\n" in history
    )


@pytest.mark.parametrize(
    ("line", "target"),
    [
        ("apply --filename=cm.yaml", "-f cm.yaml"),
        ("apply --filename=cm.yaml --server-side=true", "-f cm.yaml"),
        ("create --filename=cm.yaml", "-f cm.yaml"),
        ("expose deploy web --name=b --port=80", "service b"),
        ("autoscale deploy web --max=3", "hpa web"),
        ("run b --image=nginx", "pod b"),
    ],
)
def test_a_command_that_creates_an_object_can_record_itself(line, target):
    lab = a_lab()

    typed(lab, f"kubectl {line} --record", FILES)

    path = "{.metadata.annotations.kubernetes\\.io/change-cause}"
    cause = typed(lab, f"kubectl get {target} -o jsonpath='{path}'", FILES).stdout
    assert cause.strip() == f"kubectl {line} --record=true"


def test_a_flag_can_have_underscores():
    assert typed(a_lab(), "kubectl get pods --all_namespaces").stdout.startswith("NAMESPACE")
