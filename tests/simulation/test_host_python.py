"""A lab's output doesn't depend on the Python that runs it, so a replay survives an upgrade."""

from ipaddress import IPv4Address

import pytest

from simulation.containers.scripts.python import UnsupportedCode, run_inline_code
from simulation.formats.addresses import is_global, split_url
from simulation.formats.json_stream import find_json_error, is_too_deep
from simulation.formats.quantities import parse_quantity
from simulation.kube.rules.corefile import parse_corefile
from tests.support.engine.terminals import a_lab, typed

DEEP = "[" * 300 + "]" * 300


def run_python(code: str) -> tuple[int, str]:
    output: list[str] = []
    exit_code = run_inline_code(("python", "-c", code), {}, output.append, lambda _: None)
    return exit_code, "".join(output)


@pytest.mark.parametrize(
    ("code", "error"),
    [
        ("5 % 0", "ZeroDivisionError: integer modulo by zero"),
        ("5 // 0", "ZeroDivisionError: integer division or modulo by zero"),
        ("os.environ['A']", "KeyError: 'A'"),
        ("int('x')", "ValueError: invalid literal for int() with base 10: 'x'"),
        (
            "int(os.getenv('A'))",
            "TypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'",
        ),
        ("'1' < 2", "TypeError: '<' not supported between instances of 'str' and 'int'"),
        ("len(1)", "TypeError: object of type 'int' has no len()"),
        ("for n in 3: pass", "TypeError: 'int' object is not iterable"),
        ("range('3')", "TypeError: 'str' object cannot be interpreted as an integer"),
        ("time.sleep('5')", "TypeError: 'str' object cannot be interpreted as an integer"),
        ("1 in 2", "TypeError"),
        ("print(1, ends='')", "TypeError"),
        ("range(1, 2, 0)", "ValueError"),
    ],
)
def test_python_words_its_own_errors(code: str, error: str) -> None:
    assert run_python(code) == (1, f"Traceback (most recent call last):\n{error}\n")


@pytest.mark.parametrize(
    "code",
    [
        'print(f"{"a"}")',
        """print(f"{'a'} {"b"}")""",
        r"""print(f"{'\n'}")""",
        "print(1" + "+1" * 150 + ")",
    ],
)
def test_python_code_that_only_some_hosts_could_run_is_unsupported(code: str) -> None:
    with pytest.raises(UnsupportedCode):
        run_python(code)


def test_an_f_string_may_contain_the_other_quotes_and_escapes_outside_its_fields() -> None:
    assert run_python(r"""print(f"{'a'}\t{1}", "b")""") == (0, "a\t1 b\n")


@pytest.mark.parametrize(
    ("flags", "error"),
    [
        (
            """--overrides='{"a":1,}'""",
            "invalid character '}' looking for beginning of object key string",
        ),
        ("--overrides=1 --override-type=json", "not a json patch"),
        (f"--overrides='{DEEP}'", "exceeded max depth"),
        (f"--overrides={'1' * 5000}", "a number is too long"),
    ],
    ids=["comma", "type", "depth", "digits"],
)
def test_kubectl_words_its_own_errors_about_overrides(flags: str, error: str) -> None:
    result = typed(a_lab(), f"kubectl run p --image=nginx {flags}")

    assert result.stderr == f"error: invalid --overrides: {error}\n"


def test_a_trailing_comma_in_json_is_reported_at_the_bracket() -> None:
    error = find_json_error('{"a": 1,\n  }')

    assert error is not None
    assert error[1:] == (2, 3)


def test_only_open_brackets_outside_strings_count_toward_the_depth_of_json() -> None:
    assert is_too_deep(DEEP)
    assert not is_too_deep(f'["\\"{DEEP}"{", []" * 300}]')


def test_a_quantity_that_overflows_is_reported_like_any_invalid_one() -> None:
    with pytest.raises(ValueError, match=r'^unable to parse quantity "1e9999999"$'):
        parse_quantity("1e9999999")


def test_a_corefile_with_an_open_quote_gets_the_labs_own_message() -> None:
    with pytest.raises(ValueError, match=r"^unterminated quote or escape$"):
        parse_corefile('. { log "a }')


def test_a_day_has_no_hour_24() -> None:
    calendar = a_lab().world.calendar
    calendar.instant_of("2025-01-24T23:24:24Z")

    with pytest.raises(ValueError, match="hour"):
        calendar.instant_of("2025-01-24T24:00:00Z")


def test_protocol_assignments_are_not_on_the_internet() -> None:
    assert is_global(IPv4Address("192.0.1.9"))
    assert not is_global(IPv4Address("192.0.0.9"))


def test_a_urls_brackets_must_hold_an_ipv6_address() -> None:
    assert split_url(" http://[::1]:80/a[0]").hostname == "::1"
    with pytest.raises(ValueError, match="web"):
        split_url("http://[web]/")
