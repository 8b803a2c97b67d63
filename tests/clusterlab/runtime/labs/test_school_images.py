"""A school's own images: reading its files, and adding them to new labs."""

import pytest

from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.labs.image_files import school_images
from clusterlab.runtime.storage import archive, lab_cache
from simulation.lab.lab import Lab

HELLO = '- name: school.local/hello\n  pages:\n    /: {body: "안녕하세요"}\n'


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp949"])
def test_a_file_from_windows_is_read(settings, tmp_path, encoding):
    (tmp_path / "hello.yml").write_bytes(HELLO.replace("\n", "\r\n").encode(encoding))
    (tmp_path / "notes.txt").write_text("not: [yaml")
    settings.IMAGES_PATH = tmp_path

    assert school_images() == [
        {"name": "school.local/hello", "pages": {"/": {"body": "안녕하세요"}}}
    ]


@pytest.mark.parametrize(
    ("text", "error"),
    [
        (None, "Can't read .*a.yaml"),
        ("- name: a\n  ports: [1\n", r"a.yaml:\d"),
        ("name: a", "a.yaml: Expected a list of images"),
        ("images: [{name: a, size: big}]", "a.yaml: Image a: size: Expected a size"),
        ("- name: nginx", "a.yaml: Image nginx: name: .* is built in"),
    ],
)
def test_a_bad_file_stops_the_server_with_an_explanation(settings, tmp_path, text, error):
    settings.IMAGES_PATH = tmp_path / "a.yaml"
    if text is not None:
        settings.IMAGES_PATH.write_text(text)

    with pytest.raises(SystemExit, match=error):
        school_images()


@pytest.mark.slow
@pytest.mark.django_db
def test_a_lab_keeps_its_images_and_shares_the_cached_scenario(settings, tmp_path, monkeypatch):
    plain = archive.genesis_of(lifecycle.open_lab("servers").lab)
    settings.IMAGES_PATH = tmp_path / "hello.yaml"
    settings.IMAGES_PATH.write_text(HELLO, encoding="utf-8")
    genesis = archive.genesis_of(lifecycle.open_lab("servers").lab)
    settings.IMAGES_PATH = None
    replayed = Lab.create(genesis)
    assert lab_cache.new_lab(plain).universe.world.images.profile("school.local/hello").is_assumed

    monkeypatch.delattr(Lab, "create")
    cached = lab_cache.new_lab(genesis).universe

    assert not cached.world.images.profile("school.local/hello").is_assumed
    assert (cached.genesis, cached.freeze()) == (genesis, replayed.freeze())
