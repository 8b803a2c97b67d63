"""Cue sheet keywords for live demos: files, displays, highlights, bookmarks and copies."""

import pytest
from django.utils import translation

from clusterlab.classroom.models import Classroom
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import attachments, headers, limits, writer
from clusterlab.content.sheets import limits as file_limits
from clusterlab.content.sheets.cues import Cue, Display, SelfPacedRange
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.sheets.language.lines import COMMANDS, KEYWORDS, SCENE_KEYWORDS
from clusterlab.content.sheets.language.parser import HANDLERS
from clusterlab.content.sheets.loader import parse_sheet
from simulation.scenarios.script import ScriptError

AWKWARD = "# title: not a header\n\ncue 5\n  END\n\tnote \f\u2028 “x” \n"
"""A file whose lines would mean something outside of it."""


def last_cue(text: str) -> Cue:
    return parse_sheet(text).cues[-1]


def commands_of(text: str) -> list[str]:
    return [line for part in last_cue(text).parts for line in part.scene.lines]


def test_no_keyword_hides_a_command() -> None:
    assert set(KEYWORDS) == {"cue", "file", "scene", *SCENE_KEYWORDS, *HANDLERS}
    assert set(KEYWORDS) & COMMANDS == {"wait"}
    assert commands_of("cue\ntype kubectl\n") == ["type kubectl"]


def test_a_file_is_verbatim_even_when_headers_are_normalized() -> None:
    text = f"# Title: Mine\nfile a.txt <<END\n{AWKWARD}END\ncue\ndisplay a.txt\n"

    sheet = parse_sheet(headers.normalize(text.replace("\n", "\r\n")))

    assert sheet.title["en"] == "Mine"
    assert [cue.display for cue in sheet.cues] == [Display(AWKWARD, "a.txt")]


def test_a_class_whose_lesson_is_gone_keeps_its_files_and_cue_numbers() -> None:
    text = (
        f"# lesson: gone\ncue 1\nask plug\nfile a.txt <<END\n{AWKWARD}END\n"
        "cat <<EOF\ncue 9\nEOF\ncue 2\ndisplay a.txt\n"
    )

    cues = load_sheet(Classroom(sheet=text)).cues

    assert [cue.minute for cue in cues] == [1, 2]
    assert cues[1].display == Display(AWKWARD, "a.txt")


def test_each_command_gets_the_latest_version_of_a_file() -> None:
    cue = last_cue(
        "file a.yaml <<END\none\nEND\nfile unused.yaml <<END\nEND\ncue\nkubectl apply -f a.yaml\n"
        "file a.yaml <<END\ntwo\nEND\nkubectl apply -f a.yaml\nwait 1500ms\n"
    )

    assert [part.files for part in cue.parts] == [{"a.yaml": "one\n"}, {"a.yaml": "two\n"}]
    assert cue.parts[1].scene.watch == {"stops": {"end": {"after": 1500}}, "reads": {}}


@pytest.mark.parametrize(
    ("command", "names"),
    [
        ("kubectl apply -f=a.yaml", ["a.yaml"]),
        ("kubectl apply -f ./a.yaml,k8s/b.yaml", ["a.yaml", "k8s/b.yaml"]),
        ("kubectl create configmap c --from-file=key=a.yaml", ["a.yaml"]),
        ("kubectl apply -f 'my app.yaml'", ["my app.yaml"]),
        ("kubectl apply -f k8s/", ["k8s/b.yaml"]),
        ("kubectl apply -f 'a*.yaml'", ["a.yaml"]),
        ("cat a.yaml|kubectl apply -f -", ["a.yaml"]),
        ("kubectl apply -f data.yaml", []),
        ("kubectl get pods -o json | jq .", []),
    ],
)
def test_a_command_gets_the_files_that_it_refers_to(command: str, names: list[str]) -> None:
    files = [writer.write_file(name, "x") for name in ("a.yaml", "k8s/b.yaml", "my app.yaml")]

    assert list(last_cue("\n".join([*files, "cue", command])).parts[0].files) == names


def test_a_sheet_can_apply_and_display_the_files_of_its_lesson() -> None:
    lesson = next(each for each in all_lessons().values() if each.files)
    name, text = next(iter(lesson.files.items()))

    cue = last_cue(f"# lesson: {lesson.name}\ncue\ndisplay {name}\nkubectl apply -f {name}\n")

    assert (cue.display, cue.parts[0].files) == (Display(text, name), {name: text})


@pytest.mark.parametrize(
    "command",
    [
        "kubectl apply -f - <<EOF\n# comment\n\ncue: 1\n$ x\nEOF",
        "cat <<'EOF' > a.yaml\ncue\nEOF",
        "kubectl create deployment a \\\n  --image=nginx",
    ],
)
def test_a_command_with_several_lines_stays_as_typed(command: str) -> None:
    assert commands_of(f"cue\n{command}\nls\n") == [command, "ls"]
    assert writer.write_command(command) == command


def test_a_trailing_backslash_does_not_swallow_a_valid_line() -> None:
    assert commands_of("cue\necho a \\\nls\n") == ["echo a \\", "ls"]


@pytest.mark.parametrize(
    "command",
    [
        "kubectl get pods --no-such-flag",
        "kubctl get pods",
        "show me",
        "request http://shop.local/",
        "# only a comment",
        "A=1; echo $A",
        "for i in 1 2; do\n  echo $i\n\ncue\ndone",
        "echo 'a\n> b'",
        "cat <<EOF\nnever closed",
    ],
)
def test_any_terminal_input_can_be_written_to_a_sheet(command: str) -> None:
    assert commands_of(f"cue\n{writer.write_command(command)}\nls\n") == [command, "ls"]


def test_a_task_can_be_done_with_another_command() -> None:
    cue = last_cue("# lesson: a-node-dies\ncue\ndo plug with shut-down worker-3\noutput hide\n")

    assert (cue.parts[0].scene.lines, cue.output) == (["shut-down worker-3"], "hide")
    assert list((cue.parts[0].scene.watch or {})["stops"]) == ["goal", "late"]


def test_a_displayed_file_does_not_replace_the_one_that_a_lesson_edits() -> None:
    cue = last_cue("# lesson: build-once-run-anywhere\nfile shop.py <<END\nEND\ncue\nrun same\n")

    assert "shop.py" in cue.parts[0].scene.lines[0]
    assert cue.parts[0].files == {}


def test_displays_add_up() -> None:
    file = "file a.yaml <<END\nimage: a\nport: 1\nimage: b\nname: c\nEND\ncue\n"

    parts = last_cue(f"{file}display a.yaml at image:\ndisplay a.yaml at name: c\n")
    commands = last_cue("cue\ndisplay $ kubectl get pods\ndisplay $ ls\n")

    assert parts.display is not None and parts.display.lines == [1, 3, 4]
    assert (commands.display, commands.parts) == (Display("kubectl get pods\nls"), [])


@pytest.mark.parametrize(
    ("target", "selection"),
    [
        ("deploy/web", ("Deployment", "default/web")),
        ("deployments.apps web", ("Deployment", "default/web")),
        ("svc/kube-dns -n kube-system", ("Service", "kube-system/kube-dns")),
        ("Node/worker-1", ("Node", "worker-1")),
        ("container/server-a/web", ("Container", "server-a/web")),
    ],
)
def test_a_highlight_is_a_selection(target: str, selection: tuple[str, str]) -> None:
    assert last_cue(f"cue\nhighlight {target}\n").highlight == selection
    assert last_cue(f"cue\n{writer.write_highlight(*selection)}\n").highlight == selection


def test_bookmarks_copies_and_pages() -> None:
    first, second = parse_sheet(
        "cue\nbookmark All well\nopen http://shop.local/cart\n"
        "cue\nrevisit All well\ncopy Fix it\ncopy.ko 고쳐 보세요\n"
    ).cues

    assert (first.bookmark, first.url) == ("All well", "http://shop.local/cart")
    assert (second.revisit, second.own, second.is_copy) == ("All well", SelfPacedRange(), True)
    assert second.show == {"en": [[["text", "Fix it"]]], "ko": [[["text", "고쳐 보세요"]]]}


@pytest.mark.parametrize(
    ("lines", "error"),
    [
        ("revisit later\ncue\nbookmark later", 'No earlier cue has a bookmark named "later"'),
        ("file a.yaml <<END\nkind: Pod", 'Add a line with only "END"'),
        ("kubectl apply -f - <<EOF\nkind: Pod", 'Add a line with only "EOF"'),
        ("file a.yaml", 'Write "file NAME <<END"'),
        ("display a.yaml", 'There is no file named "a.yaml"'),
        ("highlight deploymnt/web", 'Did you mean "deployment"'),
        ("highlight web", 'Write "highlight KIND/NAME"'),
        ("open javascript://alert(1)", "not a valid URL"),
        ("$ wait forever", 'start a line with "wait 30s"'),
        (f"copy {'x' * (limits.TASK_LETTERS_MAX + 1)}", "too long"),
        ('until pods("web"', "missing '\\)'$"),
        ("until pods(“web”).size() == 0", "curly quotes"),
        ('kubectl patch deploy web -p ‘{"a": (1)}’', "curly quotes"),
    ],
)
def test_a_mistake_is_reported_on_its_line(lines: str, error: str) -> None:
    with pytest.raises(ScriptError, match=f"^line 2: .*{error}"):
        parse_sheet(f"cue\n{lines}\n")


def test_errors_are_in_the_readers_language() -> None:
    with translation.override("ko"), pytest.raises(ScriptError, match="알 수 없는 명령"):
        parse_sheet("cue\nnoet hi\n")


def test_files_have_their_own_limit() -> None:
    def sheet(size: int) -> str:
        return f"cue\n{writer.write_file('a.txt', 'x' * (size - 1))}\n"

    assert parse_sheet(sheet(file_limits.FILE_CHARACTERS_MAX))
    with pytest.raises(ScriptError, match=r"line 2: The files .* too long"):
        parse_sheet(sheet(file_limits.FILE_CHARACTERS_MAX + 1))
    with pytest.raises(ScriptError, match="line 1: The cue sheet is too long"):
        parse_sheet(f"cue\nnote {'x' * limits.SHEET_LETTERS_MAX}")


@pytest.mark.parametrize("content", ["x\n" * 5_000, "x" * 100_000], ids=["lines", "characters"])
def test_the_screens_get_only_the_start_of_a_huge_file(content: str) -> None:
    shown = last_cue(f"cue\n{writer.write_file('a', content)}\ndisplay a\n").display

    assert shown is not None and content.startswith(shown.text)
    assert len(shown.text) < len(content) / 3


def test_attaching_adds_only_the_manifests_that_a_sheet_lacks() -> None:
    library = dict.fromkeys(("a.yaml", "own.yaml", "made.yaml", "unused.yaml"), "END\n")
    text = (
        "# title: Mine\nfile own.yaml <<END\nown\nEND\ncue\nnote unused.yaml\n"
        "echo x > made.yaml\nkubectl apply -f a.yaml -f own.yaml -f made.yaml\n"
    )

    attached = attachments.attach(text, library)

    assert parse_sheet(attached).title["en"] == "Mine"
    assert last_cue(attached).parts[0].files == {"a.yaml": "END\n", "own.yaml": "own\n"}
    assert attachments.attach(attached, library) == attached


def test_text_can_be_bold_and_other_asterisks_stay():
    assert parse_inline("**서비스**는 `**a**` 2**3**4") == [
        [["strong", "서비스"], ["text", "는 "], ["code", "**a**"], ["text", " 2**3**4"]]
    ]
