"""Laws that hold for random templates."""

from contextlib import suppress
from random import Random

import pytest

from simulation.formats.errors import TemplateError
from simulation.formats.gotemplate.builtins import BUILTINS
from simulation.formats.gotemplate.errors import ExecError, ParseError
from simulation.formats.gotemplate.parser import Parser
from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.signatures import signature_of
from simulation.formats.gotemplate.sprig.library import sprig_functions
from simulation.kernel.budget import BudgetExceeded
from tests.simulation.formats.gotemplate.record import read_cases
from tests.simulation.formats.gotemplate.support import render

SEEDS = range(3)
FUNCTIONS = BUILTINS | sprig_functions(0, 0)
PIECES = (
    *"{{ }} {{- -}} /* */ ( ) | := = , . $ $x .a if else end range with define template block".split(),  # noqa: SIM905
    *"break nil 1 -0x 1e999 _ \" ` ' \\ \\u 한 ٣ \0 \n \ud800".split(" "),  # noqa: SIM905
    " ",
)
STRINGS = ('""', '"a"', '"한 ß\\n"', '"1.2.3"', '"^1.x || >2"', '"(a*)[b-a]"', '"a|"', '"%[2]*.*q%c%x%#v"', '"$1${9}$٣"', '"1e999"', '"YQ="')  # fmt: skip
INTEGERS = ("0", "1", "-1", "3", "9223372036854775807", "-9223372036854775808")
MAPS = ("dict", '(dict "a" (dict "a" nil))', "nil")
LISTS = ("list", '(list "a" nil 1.5)', '(list "::1")')
OTHERS = ("true", "1.5", "1e308", "(mulf 1e308 10)", "(until 2)", '(split "" "a")', "now", '(semver "1")', ".nope")  # fmt: skip
ARGUMENTS = {"string": STRINGS, "int": INTEGERS, "map[string]interface {}": MAPS, "[]interface {}": LISTS}  # fmt: skip
ANYTHING = STRINGS + INTEGERS + MAPS + LISTS + OTHERS


def random_text(random, alphabet=PIECES):
    return "".join(random.choices(alphabet, k=random.randrange(8)))


def random_call(random, name):
    fixed, variadic = signature_of(FUNCTIONS[name])
    types = [*fixed, *[variadic] * random.randrange(4 if variadic else 1)]
    return " ".join([name, *(random.choice(ARGUMENTS.get(each, ANYTHING)) for each in types)])


@pytest.mark.parametrize("seed", SEEDS)
def test_a_damaged_template_gives_output_or_an_error_on_one_of_its_lines(seed):
    random = Random(seed)
    for case in read_cases() * 2:
        start = random.randrange(len(case))
        text = case[:start] + random_text(random) + case[start + random.randrange(4) :]
        try:
            render(text, {"Values": {"name": "a", "list": [1.0], "map": {}}}, work=20_000)
        except ParseError as error:
            assert 1 <= error.line <= text.count("\n") + 1, text
        except ExecError as error:
            assert 1 <= int(str(error).split(":")[2]) <= text.count("\n") + 1, text
        except TemplateError, BudgetExceeded:
            pass


@pytest.mark.parametrize("seed", SEEDS)
def test_a_function_gives_output_or_a_template_error_for_any_arguments(seed):
    random = Random(seed)
    for name in sorted(FUNCTIONS) * 4:
        with suppress(ExecError, TemplateError, BudgetExceeded):
            render(f"{{{{ {random_call(random, name)} }}}}", {}, work=20_000)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_pipeline_prints_as_it_was_written_whatever_its_spacing(seed):
    random, names = Random(seed), sorted(FUNCTIONS)
    for _ in range(200):
        first, inner, last = (random_call(random, random.choice(names)) for _ in range(3))
        text = f"{first} ({inner}).a $.b.c | {last}"
        spaced = f"{{{{-\n{first}\t (  {inner}\n).a\r\n$.b.c|{last}  -}}}}"

        [pipeline] = Parser("t", spaced, FUNCTIONS).parse()["t"].body

        assert str(pipeline) == text


@pytest.mark.parametrize("seed", SEEDS)
def test_quoted_text_and_plain_text_come_out_unchanged(seed):
    random, alphabet = Random(seed), [each for each in PIECES if each != "\ud800"]
    for _ in range(200):
        text = random_text(random, alphabet)
        plain = text.replace("{", "")

        assert render(f"{plain}{{{{ {quote(text)} }}}}{plain}") == plain + text + plain
        assert render(f'{plain}{{{{- "" -}}}}{plain}') == plain.rstrip(" \n") + plain.lstrip(" \n")
