"""Scripts and cue sheets, as people save them."""

import subprocess
import sys
from pathlib import Path

import pytest

from simulation.scenarios.encodings import UnsupportedEncoding, decode_text
from simulation.scenarios.files import read_relative_files
from simulation.scenarios.player import Player
from simulation.scenarios.script import ScriptError, parse_script
from tests.support.engine.terminals import a_lab

SAID = "note 노드 하나가 죽으면 → 파드는 어디로 갈까요?\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp949"])
def test_a_korean_text_is_read_in_any_common_encoding(encoding: str) -> None:
    assert decode_text(SAID.encode(encoding)) == SAID


@pytest.mark.parametrize(
    ("phrase", "encoding"),
    [
        *((each, "cp949") for each in ("파드", "가", "URL을", "a → b", "it’s", "똠양꿍")),
        *((each, "cp1252") for each in ("it’s", "Größe", "Äpfel", "INSCRIÇÃO", "20 °C")),
        *((each, "utf-8") for each in ("é", "┌─┬─┐", "\x1b[31m±×÷§¶", "charset=windows-1252 é")),
    ],
)
@pytest.mark.parametrize("lines", [2, 900])
def test_a_single_phrase_decides_the_encoding(phrase: str, encoding: str, lines: int) -> None:
    text = "kubectl get pods\n" * lines + f"# {phrase}\n" + "kubectl get nodes\n" * (lines // 3)

    assert decode_text(text.encode(encoding)) == text


@pytest.mark.parametrize(
    "content",
    [
        b"wait 1s\n\xff\x00",
        b"wait 1s\n# \x81\n",
        "wait 1s\n# ".encode("utf-8-sig") + "café".encode("cp1252"),
        "wait 1s\n# Проверка работы всех узлов кластера".encode("cp1251"),
    ],
)
def test_an_unknown_encoding_is_reported_with_its_line(content: bytes) -> None:
    with pytest.raises(UnsupportedEncoding) as raised:
        decode_text(content)
    assert raised.value.line == 2


def apply_manifest(folder: Path, text: str, encoding: str) -> str:
    """Apply a ConfigMap that is saved in an encoding, and return its text as the cluster has it."""
    manifest = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata:\n  text: {text}\n"
    (folder / "a.yaml").write_bytes(manifest.encode(encoding))
    script = parse_script("kubectl apply -f a.yaml\nkubectl get cm a -o jsonpath='{.data.text}'")
    output: list[str] = []
    Player(
        script, lambda name: read_relative_files(folder / "s.txt", name), output.append, lab=a_lab()
    ).play()
    return output[-1]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp949"])
def test_a_korean_manifest_keeps_its_text(tmp_path: Path, encoding: str) -> None:
    assert apply_manifest(tmp_path, "안녕하세요 똠양꿍", encoding) == "안녕하세요 똠양꿍"


@pytest.mark.parametrize("text", ["café", "it’s", "Äpfel", "Größe"])
def test_a_windows_1252_manifest_keeps_its_text(tmp_path: Path, text: str) -> None:
    assert apply_manifest(tmp_path, text, "cp1252") == text


def test_a_manifest_in_an_unknown_encoding_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(ScriptError, match=r"line 1: a\.yaml:5: the file's encoding is not UTF-8"):
        apply_manifest(tmp_path, "Menü", "cp850")


def test_a_binary_file_next_to_a_script_is_not_an_encoding_error(tmp_path: Path) -> None:
    (tmp_path / "logo.png").write_bytes(b"\x89PNG\x00\xff")

    assert "logo.png" in (read_relative_files(tmp_path / "s.txt", "logo.png") or {})


@pytest.mark.slow
def test_a_script_can_be_played_in_a_terminal_without_korean_support(tmp_path: Path) -> None:
    script = tmp_path / "파드.txt"
    script.write_bytes("# 파드를 봐요\nkubectl get pods\n".encode("cp949"))
    argv = [sys.executable, "-m", "simulation", "play", str(script)]

    played = subprocess.run(argv, env={"PYTHONIOENCODING": "ascii"}, capture_output=True, text=True)

    assert (played.returncode, played.stderr) == (0, "")
    assert "READY" in played.stdout
