"""Dependabot watches every file that pins a dependency."""

import yaml

from tests.support.server.running import ROOT

PINS = {
    "uv": ("requirements*.txt", "tests/*/requirements.txt"),
    "npm": ("package-lock.json", "tools/*/package-lock.json"),
    "docker": ("Dockerfile", "deploy/*/kustomization.yaml"),
    "docker-compose": ("compose.yaml",),
    "github-actions": (".github",),
}


def test_dependabot_watches_exactly_the_folders_with_pins() -> None:
    updates = yaml.safe_load((ROOT / ".github" / "dependabot.yml").read_text())["updates"]

    watched = {
        (each["package-ecosystem"], ROOT / folder.lstrip("/"))
        for each in updates
        for folder in each["directories"]
    }

    assert watched == {
        (ecosystem, path.parent)
        for ecosystem, patterns in PINS.items()
        for pattern in patterns
        for path in ROOT.glob(pattern)
    }


def test_each_lock_files_header_has_the_options_that_dependabot_must_repeat() -> None:
    sources = [*ROOT.glob("requirements*.in"), *ROOT.glob("tests/*/requirements.in")]

    headers = [each.with_suffix(".txt").read_text().splitlines()[1] for each in sources]

    version = (ROOT / ".python-version").read_text().strip()
    assert headers
    assert all(f"--universal --python-version {version}" in each for each in headers)
