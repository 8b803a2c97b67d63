"""Limits for kubectl."""

WORK_EARNED_PER_MS = 200
"""Work that a line earns back for each millisecond of lab time that it waits, so that `watch` and
loops with `sleep` can run for hours."""

PROGRAM_WORK = 150
COMMAND_WORK = 300
"""The fixed cost of starting a program from the shell, and of a kubectl, docker or curl command."""

EXPRESSION_DEPTH_MAX = 200
"""Levels in the syntax tree of an awk program. Evaluating it takes up to three stack frames each."""

SESSIONS_MAX = 50
"""Commands that can be running or waiting in a lab at the same time."""

SESSIONS_KEPT_MAX = 100
"""Commands whose output can still be read, including finished ones."""

OUTPUT_LINES_MAX = 2_000
"""Output lines that a command keeps for later readers. The oldest are dropped first."""

OUTPUT_BYTES_MAX = 400_000
"""Size of one command's output as JSON. In a large lab, `get pods -A -o yaml` wouldn't fit in a 1
MB frame."""

PRINTED_CHARACTERS_MAX = 800_000
"""Output of `-o yaml`, `-o json` and `describe`. It's twice what the terminal shows, because a
filter in a pipeline may need more."""

ROW_CHARACTERS_MAX = 2_000
"""Length of a table row, including labels. A longer row is truncated rather than dropped."""

SESSION_BYTES_MAX = 256 * 1024
"""Size of one running command's output in a message. A lab keeps the output of 100 commands."""

LINE_BYTES_MAX = 64 * 1024
"""Size of one line of that output. `-o jsonpath` prints everything on one line."""

STORY_COMMAND_MAX = 200
"""Characters of a command that the story shows."""

LINE_CHARACTERS_MAX = 8_000
"""Length of a typed or pasted line."""

ARGV_WORDS_MAX = 200
"""Words in a typed or pasted line."""

PIPES_MAX = 8
"""Filters after one command in a pipeline."""

PATTERN_CHARACTERS_MAX = 200
"""Length of a grep pattern."""

PATTERN_STATES_MAX = 2_000
"""States in a pattern, after expanding repetitions such as {2,50}. Matching time grows with this
number."""

REQUESTS_MAX = 100
"""Requests in one curl command. Each one is traced through the whole cluster."""

BODIES_MAX = 100
"""Responses per second that `kubectl run -i` prints for a container that sends requests in a
loop."""

REPEATS_MAX = 1_000
"""Distinct requests whose repeats are counted at one instant. A paused lab can receive any number
of them."""

ANSWER_BYTES_MAX = 16 * 1024
"""Log size of a pod that makes a one-off network call. Enough for 100 short responses."""

SCRIPT_CHARACTERS_MAX = 64 * 1024
"""Length of multi-line input, such as a command with an inline manifest."""

SHELL_DEPTH_MAX = 30
"""Nesting depth of command substitutions, loops and function calls."""

SHELL_WORDS_MAX = 1_000
"""Words that one expansion can produce, such as {1..1000}, `*.yaml` or a variable."""

SHELL_VALUE_CHARACTERS_MAX = 400_000
"""Length of one variable or word, enough for a command's whole output. A value that doubles in a
loop would reach a gigabyte in 30 iterations."""

SHELL_ENV_CHARACTERS_MAX = 1_000_000
"""Total length of all variables while a line runs. They are saved in every checkpoint until it
ends."""

SHELL_KEPT_CHARACTERS_MAX = 64 * 1024
"""Total length of the variables, aliases and functions that carry over to the next line."""

SHELL_OUTPUT_CHARACTERS_MAX = 2_000_000
"""Total output of one line, including what goes to pipes and files."""

SHELL_VARIABLES_MAX = 200
"""Variables, aliases and functions that carry over to the next line."""

SHELL_COMMANDS_MAX = 1_000
"""Commands in one line, or in one iteration of its loop."""

SHELL_ROUNDS_MAX = 5_000
"""Iterations of a typed loop. With `sleep 1`, that's more than an hour."""

SHELL_ROUNDS_AT_ONCE_MAX = 50
"""Loop iterations that finish instantly. A longer loop takes lab time."""

ENTRYPOINT_ROUNDS_MAX = 1_000
"""Iterations of a loop in a container's script that are simulated. The lab doesn't know what a
longer loop does next."""

PINGS_MAX = 20
"""Packets that one `ping` sends. Each prints a line."""

ENTRYPOINT_ROUNDS_SHOWN = 100
"""The most recent iterations of an endless loop that appear in the container's log."""

PYTHON_STEPS_MAX = 10_000
"""Statements that `python -c` runs in a container, and numbers in one range."""

PYTHON_VALUE_MAX = 10**15
"""The largest number that `python -c` can compute with."""

AWK_CHARACTERS_MAX = 2_000
"""Length of an awk or jq program."""

HOME_FILES_MAX = 100
"""Files in the terminal's home directory. Enough for an exercise's manifests and some saved
output."""

HOME_BYTES_MAX = 1_000_000
"""Total size of those files, which are saved in every checkpoint. Enough for one long output or 100
manifests."""


JQ_CALLS_MAX = 60
"""Depth of function calls in jq. Endless recursion gets an error."""

TRIMMED_CHARACTERS_MAX = 2_000
"""Length of a value in ${NAME%PATTERN}, which tries every possible suffix."""

DIFF_LINES_MAX = 1_000
"""Lines per file that diff compares. Its cost is quadratic."""

KUSTOMIZE_DEPTH_MAX = 10
"""Depth of kustomizations that include each other. A cycle gets an error."""

RANDOM_BYTES_MAX = 4_096
"""Bytes that `openssl rand` prints. A key needs 32."""

DAYS_MAX = 365_000
"""The largest value for `openssl -days`. Dates end with the year 9999."""
