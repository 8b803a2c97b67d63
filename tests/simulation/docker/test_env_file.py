"""`--env-file`."""

import pytest

from tests.support.engine.docker_user import Person


def test_a_file_sets_variables_as_they_are_written_and_a_flag_beats_it():
    person = Person()
    person.types("mkdir app; cd app")
    person.types("""printf '# a=b\\n\\n  A="x y"\\r\\nB=file\\nC\\n' > .env""")

    person.types("docker run -d --name app -e B=flag --env-file .env busybox:1.36 sleep 1000")

    assert person.types("docker exec app printenv A B") == '"x y"\nflag\n'
    assert person.types("docker exec --env-file .env app printenv B") == "file\n"


@pytest.mark.parametrize(
    ("name", "error"),
    [
        ("absent", "open absent: no such file or directory"),
        ("bad", "invalid env file (bad): variable 'export A' contains whitespaces"),
    ],
)
def test_a_file_that_cannot_be_used_stops_the_command(name, error):
    person = Person()
    person.types("echo 'export A=1' > bad")

    assert f"docker: {error}\n" in person.types(f"docker run --env-file {name} busybox:1.36")
