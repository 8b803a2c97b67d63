"""The site serves its manual."""

import re
from urllib.parse import unquote, urljoin

import pytest

from clusterlab.courses.templatetags.site_header import HELP_PAGES
from clusterlab.manual.pages import list_files
from tests.support.manual import ROOT

pytestmark = pytest.mark.django_db


def test_the_index_leads_to_every_page_and_no_link_is_broken(client):
    responses, links = (
        {},
        ["/manual/README.md", *(f"/manual/{each}" for each in HELP_PAGES.values())],
    )
    for link in links:
        path, _, anchor = link.partition("#")
        if path not in responses:
            responses[path] = response = client.get(path)
            assert response.status_code == 200, path
            if path.endswith(".md"):
                found = re.findall(r'(?:href|src)="([^":]+)"', response.context["page"].html)
                links += [urljoin(path, each) for each in found]
        assert not anchor or f'id="{unquote(anchor)}"' in responses[path].text, link

    pages = {f"/manual/{name}" for name in list_files() if re.fullmatch(r"[^.]+\.md", name)}
    assert pages - responses.keys() == set()


def test_the_contributing_guide_and_the_recipes_link_to_each_other(client):
    assert 'href="recipes.md#add-a-test"' in client.get("/manual/contributing.md").text
    assert 'href="contributing.md#changing-stored-data"' in client.get("/manual/recipes.md").text


@pytest.mark.parametrize(
    ("page", "text"),
    [
        ("comparison.md", "<code>tests/real/differences.yaml</code> gives"),
        (
            "reading-the-source.md",
            "lose_power</code> (<code>simulation/kube/faults/power.py</code>)",
        ),
    ],
)
def test_a_link_to_a_source_file_shows_its_path_once(client, page, text):
    assert text in client.get(f"/manual/{page}").text


@pytest.mark.parametrize(
    ("language", "title", "first"),
    [("en", "For instructors", "teaching.md"), ("ko", "강사", "teaching.ko.md")],
)
def test_a_page_links_to_the_other_pages_for_its_readers(client, language, title, first):
    text = client.get("/manual/homework.md", headers={"Accept-Language": language}).text
    group = text.partition(f"<summary>{title}</summary>")[2].partition("</details>")[0]
    links = re.findall(r'href="/manual/(.+?)"', group)

    assert links[0] == first
    pages = [each.partition(".")[0] for each in links]
    assert (pages.count("homework"), pages.count("running")) == (1, 0)


def test_the_architecture_diagram_is_a_picture(client):
    assert '<img src="images/architecture.svg"' in client.get("/manual/architecture.md").text
    assert client.get("/manual/images/architecture.svg")["Content-Type"] == "image/svg+xml"


def test_links_from_the_sites_pages_lead_to_a_heading(client):
    templates = "".join(each.read_text("utf-8") for each in ROOT.glob("templates/**/*.html"))
    links = re.findall(r"([\w-]+\.md)(?:\" %})?#([\w-]+)", templates)

    assert ("backups.md", "if-a-backup-fails") in links
    for name, anchor in links:
        assert f'id="{anchor}"' in client.get(f"/manual/{name}").text, (name, anchor)


def test_a_korean_reader_gets_the_korean_page_or_a_notice(client):
    index = client.get("/manual/", headers={"Accept-Language": "ko"}).text
    other = client.get("/manual/kinds.md", headers={"Accept-Language": "ko"}).text

    assert '<article lang="ko">' in index
    assert '<article lang="en">' in other
    assert ("이 문서는 영어로만" in index, "이 문서는 영어로만" in other) == (False, True)


def test_a_link_to_an_english_section_opens_that_section_in_korean(client):
    text = client.get(f"/manual/{HELP_PAGES['/review']}", headers={"Accept-Language": "ko"}).text

    assert re.search(r'<h2 id="[^"]+"><span id="coming-back"></span>[가-힣]', text)


def test_the_index_does_not_repeat_its_title_as_a_link(client):
    link = '<a href="/manual/"><b>Manual</b></a>'

    assert link not in client.get("/manual/").text
    assert link in client.get("/manual/kinds.md").text


@pytest.mark.parametrize(
    ("query", "language", "page"),
    [
        ("CHECKLIST exam", "en", "assessment.md"),
        ("wifi down", "en", "assessment.md"),
        ("GDPR", "en", "personal-data.md"),
        ("privacy", "en", "personal-data.md"),
        ("수업", "ko", "classes.ko.md"),
    ],
)
def test_a_search_puts_the_best_section_first(client, query, language, page):
    response = client.get("/manual/", {"q": query}, headers={"Accept-Language": language})

    best = response.context["results"][0]
    assert f'href="/manual/{page}#{best.section.anchor}"' in response.text


def test_a_search_does_not_match_the_middle_of_a_word(client):
    results = client.get("/manual/", {"q": "RAM"}).context["results"]

    assert results[0].section.anchor == "how-big-a-server-to-get"


def test_a_search_shows_the_matching_table_row(client):
    results = client.get("/manual/", {"q": "Traffic triples"}).context["results"]

    assert any(each.excerpt.startswith("traffic · Traffic triples") for each in results)


def test_a_search_without_results_says_so_and_escapes_the_query(client):
    text = client.get("/manual/", {"q": 'pod "><blink>'}).text

    assert "No section contains" in text
    assert "<blink>" not in text


def test_help_opens_the_page_about_the_current_screen(client):
    assert 'href="/manual/practice.md"' in client.get("/tasks").text


@pytest.mark.parametrize("name", ["../README.md", "%2e%2e/manage.py", "/etc/passwd", "images"])
def test_nothing_else_is_served(client, name):
    assert client.get(f"/manual/{name}").status_code == 404
