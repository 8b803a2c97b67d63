"""Lines that a shell runs: variables, loops, files, and commands that take lab time in between."""

import pytest

from simulation.kernel.units import MINUTE, SECOND
from simulation.kubectl.session import DONE
from simulation.lab import commands
from simulation.lab.lab import Lab
from simulation.shell.limits import SHELL_COMMANDS_MAX
from tests.support.engine.terminals import a_lab, typed

LOOP = "for i in 1 2 3; do kubectl create cm c$i --from-literal=n=$i; sleep 1; done; kubectl get cm -o name | grep -c /c"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kubectl get deploy web -o name && echo there || echo gone", "deployment.apps/web\nthere\n"),
        ("kubectl get deploy nope -o name 2>/dev/null && echo there || echo gone", "gone\n"),
        ("for i in {1..3}; do echo -n $i; done; echo", "123\n"),
        ('x=$(kubectl get deploy -o name | head -1); echo "first: $x"', "first: deployment.apps/cart\n"),
        ("kubectl get deploy -o name | while read d; do echo \"- ${d#*/}\"; done", "- cart\n- pay\n- web\n"),
        ("kubectl get deploy -o name | xargs -n1 echo got", "got deployment.apps/cart\ngot deployment.apps/pay\ngot deployment.apps/web\n"),
        ("n=0; until [ $n -ge 2 ]; do n=$((n+1)); done; echo $n", "2\n"),
        ("cat <<END\n$HOME '$x'\nEND", "/home/lab ''\n"),
        ("cat <<'END'\n$HOME\nEND", "$HOME\n"),
        ("f() { echo \"$2 $1\"; }; f a b", "b a\n"),
        ("echo ';' '|' \"a  b\"  c", "; | a  b c\n"),
        ("echo {a,b}{1,2} 'not {a,b}'", "a1 a2 b1 b2 not {a,b}\n"),
        ("if kubectl get ns nope >/dev/null 2>&1; then echo a; else echo b; fi", "b\n"),
        ("false; echo $?", "1\n"),
        ("x=$(false); echo $?; false; x=1; echo $?", "1\n0\n"),
        ("kubectl get ns nope 2>/dev/null; echo $?", "1\n"),
        (r"printf '\033[1ma\011b\n'", "\x1b[1ma\tb\n"),
        ("comm -13 <(printf 'a\nb\n') <(printf 'b\nc\n')", "c\n"),
        ("diff -y -W 24 <(printf 'a\nb\n') <(printf 'a\nc\n')", "a\t\ta\nb\t   |\tc\n"),
        ("mkdir -p d/e; echo 1 > d/a.txt; echo 2 > d/e/b.txt; find d -name '*.txt' -exec cat {} \\;", "1\n2\n"),
        ("timeout 2 sleep 9; echo $?", "124\n"),
        ("timeout 9 bash -c 'sleep 1; echo in time'", "in time\n"),
        ("timeout 3 bash -c 'until kubectl get ns nope 2>/dev/null; do sleep 1; done' || echo late", "late\n"),
        ("f() { for ((i=1; i<=$1; i++)); do echo -n $i; done; }; f 3; echo", "123\n"),
        ("a=(x y); for ((i=0; i<${#a[@]}; i++)); do echo -n ${a[i]}; done; echo", "xy\n"),
        ("for ((i=0; i<2; i++)); do echo $i; done; unset i; export", "0\n1\n"),
        ("i=0; while ((i++ < 3)); do echo -n $i; done; echo $((i+=2)) $(( (i>5?1:2) ))", "1236 1\n"),
        ("((echo a); echo b)", "a\nb\n"),
        ("IFS=, read x <<< 'a,b'; IFS=, read -ra p <<< $x; echo $x ${p[1]} ${#p[@]}", "a,b b 2\n"),
        ("f() { :; }; command -v f", "f\n"),
        ("x=; [[ -n $x ]] || echo no; x='a b'; [[ ( $x == 'a b' ) && $x == a* ]] && echo yes", "no\nyes\n"),
        ("diff <(echo a) <(echo b)", "1c1\n< a\n---\n> b\n"),
        ("diff <(echo a) <(printf a)", "1c1\n< a\n---\n> a\n\\ No newline at end of file\n"),
    ],
)  # fmt: skip
def test_a_line_means_what_it_means_to_bash(line, expected):
    assert typed(a_lab(), line).stdout == expected


def test_a_variable_persists_to_the_next_line():
    lab = a_lab()

    typed(lab, 'do="--dry-run=client -o name"')
    typed(lab, "alias kg='kubectl get'; greet() { echo hello $1; }")

    assert typed(lab, "kubectl run x --image=nginx $do").stdout == "pod/x\n"
    assert typed(lab, "kg deploy web -o name").stdout == "deployment.apps/web\n"
    assert typed(lab, "greet you").stdout == "hello you\n"


def test_a_manifest_is_written_changed_and_applied():
    lab = a_lab()

    typed(lab, "kubectl create deployment n --image=nginx --dry-run=client -o yaml > n.yaml")
    typed(lab, "sed -i 's/replicas: 1/replicas: 2/' n.yaml")

    assert typed(lab, "kubectl apply -f n.yaml").stdout == "deployment.apps/n created\n"
    assert typed(lab, "kubectl get deploy n -o jsonpath={.spec.replicas}").stdout == "2"
    assert typed(lab, "ls; rm n.yaml; ls").stdout == "n.yaml\n"


def test_commands_that_take_time_run_one_after_the_other():
    lab = a_lab()
    started = lab.now

    result = typed(lab, LOOP)

    assert result.stdout == "configmap/c1 created\nconfigmap/c2 created\nconfigmap/c3 created\n3\n"
    assert 3 * SECOND <= lab.now - started < 5 * SECOND


@pytest.mark.slow
def test_a_loop_continues_in_a_lab_that_was_frozen_during_it():
    ended = []
    for stops in ((), (500, 1_500, 2_100)):
        lab = a_lab()
        lab.submit(commands.parse({"do": "kubectl", "argv": ["bash", "-c", LOOP]}), "loop", "me")
        started = lab.now
        for stop in stops:
            lab.advance(started + stop)
            lab = Lab.thaw(lab.genesis, lab.freeze())
        lab.advance(started + 10 * SECOND)
        assert lab.sessions.state.sessions["loop"].stage == DONE
        ended.append(lab.digest())

    assert ended[0] == ended[1]


def test_an_interrupt_ends_the_running_command_and_those_after_it():
    lab = a_lab()
    line = "kubectl wait --for=create cm/never --timeout=10m; kubectl create cm after"
    lab.submit(commands.parse({"do": "kubectl", "argv": ["bash", "-c", line]}), "one", "me")
    lab.advance(lab.now + SECOND)

    lab.submit(commands.parse({"do": "cancel", "session": "one"}), "two", "me")
    lab.advance(lab.now + MINUTE)

    assert list(lab.sessions.state.sessions) == ["one"]
    assert "after" not in typed(lab, "kubectl get cm").stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("f() { f; }; f", "too complex"),
        ("x=aaaaaaaaaa; for i in {1..900}; do x=$x$x; done", "a value is too large"),
        ("x=aaaaaaaaaa; for i in {1..13}; do x=$x$x; done; echo '$x$x$x$x$x' | envsubst", "envsubst: the output is too large"),
        ("x=y; (while true; do x=$x; done)", "stopped after"),
        (f"[[ {'1 && ' * 400} 1 ]] && echo held", "held"),
        ("echo {1..100000}", "Argument list too long"),
        ("echo {1..99}{1..99}{1..99}", "Argument list too long"),
        ("$(echo '(' ; echo )" + "(" * 300, "syntax error"),
        ("echo a | jq -n '[range(1e12)]'", "more time or memory than a lab allows"),
        ("jq -n 'def f: f; f'", "the nesting is too deep"),
        ("jq -n '[limit(9; repeat(1))]'", "repeat/1 is valid jq, but"),
        ("echo a | awk '{while (1) x++}'", "more time or memory than a lab allows"),
        ("echo aaaaaaaaaaaaaaaaaaaaaaaaaaaa | sed -E 's/(a*)*b/x/'", "a" * 28 + "\n"),
        ("kubectl get deploy -o go-template='{{range .items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}{{range $.items}}x{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}{{end}}'", "more time or memory than a lab allows"),
    ],
)  # fmt: skip
def test_no_line_costs_more_than_its_limit(line, expected):
    lab = a_lab()

    result = typed(lab, line, patience=5 * SECOND)

    assert expected in result.text


def test_an_empty_endless_loop_keeps_running_while_time_passes():
    lab = a_lab()
    start = lab.now

    result = typed(lab, "while true; do :; done", patience=5 * SECOND)

    assert (result.status, result.text, lab.now) == (None, "", start + 5 * SECOND)


@pytest.mark.slow
def test_a_line_runs_a_limited_number_of_commands():
    result = typed(a_lab(), f"(for i in {{1..{SHELL_COMMANDS_MAX - 10}}}; do date >/dev/null; done; echo first; for i in {{1..20}}; do date; done)")  # fmt: skip

    assert f"stopped after {SHELL_COMMANDS_MAX} commands" in result.stderr


@pytest.mark.slow
def test_an_endless_loop_runs_until_it_is_interrupted():
    result = typed(a_lab(), "for ((;;)); do kubectl get ns default -o name; sleep 1; done")

    assert result.stderr == ""
    assert len(result.stdout.splitlines()) > 500


def test_a_file_that_comes_out_of_a_container_is_there_for_the_rest_of_the_line():
    result = typed(a_lab(), "kubectl cp report:/etc/hostname name; cat name")

    assert result.stdout == "report\n"


def test_a_container_reports_the_distribution_of_its_image():
    lab = a_lab()
    typed(lab, "kubectl run site --image=nginx:1.27; sleep 30")

    assert "ID=debian" in typed(lab, "kubectl exec site -- cat /etc/os-release").stdout


def test_a_command_is_ended_when_its_time_is_up_and_timed():
    lab = a_lab()
    started = lab.now

    ended = typed(lab, "timeout 3 kubectl get pods -w > /dev/null; echo $?")
    timed = typed(lab, "time sleep 2")

    assert ended.stdout == "124\n"
    assert lab.now - started < 6 * SECOND
    assert "real\t0m2.000s" in timed.stderr


def test_random_numbers_differ_and_name_pods():
    one, other = typed(a_lab(), "echo $RANDOM $RANDOM").stdout.split()

    assert one != other
    assert max(int(one), int(other)) < 32_768


@pytest.mark.parametrize("operator", ["(", ")", "<", ">", "&&", "||", ";;"])
def test_an_operator_in_the_word_list_of_a_for_loop_is_a_syntax_error(operator):
    result = typed(a_lab(), f"for i in a {operator} b; do echo $i; done")

    assert result.text == f"bash: syntax error near unexpected token `{operator}'\n"
    assert result.status == 2


@pytest.mark.parametrize(
    ("line", "output"),
    [
        ("env A=1 printenv A; echo \"[$A]\"", "1\n[]\n"),
        ("env A=1 | grep ^A=; env echo hi", "A=1\nhi\n"),
        ("env A=1 kubectl get ns default -o name", "namespace/default\n"),
        ("f() { shift 2; echo $1; shift 2; echo $? $1; shift; echo $#; }; f a b c", "c\n1 c\n0\n"),
        (r"printf 'a\nA\nb\n' | uniq -ic", "      2 a\n      1 b\n"),
        ("echo a | tail -n x 2>&1", "tail: invalid number of lines: ‘x’\n"),
        (r"printf '%x %04x %x %c\n' 255 10 -1 hello", "ff 000a ffffffffffffffff h\n"),
        ("echo hello | xxd -s 2 | cut -c1-14", "00000002: 6c6c\n"),
        ("echo | awk '{print -7 % 3, 7 % -3}'", "-1 1\n"),
        ("echo a | awk 'BEGIN {exit} {print} END {print NR}'", "0\n"),
        ("seq 2 | sed -e 'a x' -e q", "1\nx\n"),
        ("seq 2 | sed -e 'a x' -e d", "x\nx\n"),
    ],
)  # fmt: skip
def test_a_utility_matches_the_real_one(line, output):
    assert typed(a_lab(), line).stdout == output


@pytest.mark.parametrize(
    "shell", ["bash -s --", "sh -es", "bash /dev/stdin", "kubectl exec -i report -- sh -s"]
)
def test_a_shell_that_reads_its_input_takes_the_other_words_as_arguments(shell):
    assert typed(a_lab(), f"echo 'echo $1 $#' | {shell} leek miso").stdout == "leek 2\n"
