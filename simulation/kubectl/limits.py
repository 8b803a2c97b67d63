"""Bounds of the command line, each with its reason."""

WORK_EARNED_PER_MS = 200
"""Work that a line earns back for each millisecond of lab time that it waits, so that `watch` and
loops with `sleep` can run for hours."""

PROGRAM_WORK = 150
COMMAND_WORK = 400
"""The fixed cost of starting a program from the shell, and of a kubectl, docker or curl command."""

EXPRESSION_DEPTH_MAX = 200
"""Levels in the syntax tree of an awk program. Evaluating it takes up to three stack frames each."""

SESSIONS_MAX = 50
"""Commands that wait for something at the same time."""

SESSIONS_KEPT_MAX = 100
"""Sessions that can still be read, finished ones included."""

OUTPUT_LINES_MAX = 2_000
"""What a session keeps for later readers; the oldest lines go first."""

OUTPUT_BYTES_MAX = 400_000
"""What one answer may take in a message, as JSON: `get pods -A -o yaml` of a large lab would not fit
the megabyte of a frame."""

PRINTED_CHARACTERS_MAX = 800_000
"""What `-o yaml`, `-o json` and `describe` write before they stop: twice what is shown, because a
filter behind a pipe may want to see more of it. YAML takes two seconds for as much."""

ROW_CHARACTERS_MAX = 2_000
"""A row of a table, with all its labels: what is longer is shown in part, and not left out whole."""

SESSION_BYTES_MAX = 256 * 1024
"""What the lines of one session may take in a message; a hundred sessions are kept."""

LINE_BYTES_MAX = 64 * 1024
"""One line of it: `-o jsonpath` prints all in one."""

STORY_COMMAND_MAX = 200
"""Characters of a command that the story tells."""

LINE_CHARACTERS_MAX = 8_000
"""A shell line that a person types or pastes."""

ARGV_WORDS_MAX = 200
"""Words of such a line."""

PIPES_MAX = 8
"""Filters behind one command."""

PATTERN_CHARACTERS_MAX = 200
"""A pattern of grep that a person types."""

PATTERN_STATES_MAX = 2_000
"""Places of a pattern, repetitions such as {2,50} written out."""

TEMPLATE_CHARACTERS_MAX = 4_000
"""A JSONPath template or a list of custom columns that a person types."""

COLUMNS_MAX = 50
"""Custom columns of one table."""

RENDER_CHARACTERS_MAX = 400_000
"""What a template may print, as OUTPUT_BYTES_MAX."""

REQUESTS_MAX = 100
"""Requests of one curl, each of which is followed through the whole cluster."""

BODIES_MAX = 100
"""Answers of one second that `kubectl run -i` shows of a program that asks again and again."""

REPEATS_MAX = 1_000
"""Different requests at one instant whose repetitions are counted: a paused lab can be asked for ever."""

ANSWER_BYTES_MAX = 16 * 1024
"""What a pod's log keeps of a program that asks the network once: a hundred short answers."""

SCRIPT_CHARACTERS_MAX = 64 * 1024
"""A line with the manifest that stands in it, or a few lines that belong together."""

SHELL_DEPTH_MAX = 30
"""Commands within commands: $(… $(…)), loops in loops, functions that call each other."""

SHELL_WORDS_MAX = 1_000
"""Words that {1..1000}, *.yaml or a variable can stand for."""

SHELL_VALUE_CHARACTERS_MAX = 400_000
"""What one variable or one word may hold, as much as a command prints: who doubles it in a loop has a
gigabyte after thirty rounds."""

SHELL_ENV_CHARACTERS_MAX = 1_000_000
"""What all variables hold: they lie in every checkpoint until the line ends."""

SHELL_KEPT_CHARACTERS_MAX = 64 * 1024
"""What variables, aliases and functions hold that the next line finds again."""

SHELL_OUTPUT_CHARACTERS_MAX = 2_000_000
"""What the commands of one line print, also into pipes and files."""

SHELL_VARIABLES_MAX = 200
"""Variables, aliases and functions that are kept from one line to the next."""

SHELL_COMMANDS_MAX = 1_000
"""Commands of one line, or of one round of its loop, that are run before it ends."""

SHELL_ROUNDS_MAX = 5_000
"""Rounds of a loop that was typed: with a pause of a second it goes on for more than an hour."""

SHELL_ROUNDS_AT_ONCE_MAX = 50
"""Rounds that are answered at once; a longer loop takes its time."""

ENTRYPOINT_ROUNDS_MAX = 1_000
"""Rounds that the loop of a container's own script is followed; of one that goes on longer nobody knows more."""

PINGS_MAX = 20
"""Packets that one `ping` in a container sends: each is a line on the screen."""

ENTRYPOINT_ROUNDS_SHOWN = 100
"""The latest rounds of an endless loop, whose lines stand in the container's log."""

PYTHON_STEPS_MAX = 10_000
"""Statements of `python -c` in a container that are followed, and numbers that one range has."""

PYTHON_VALUE_MAX = 10**15
"""The largest number that such a program works with."""

AWK_CHARACTERS_MAX = 2_000
"""An awk or jq program that a person types."""

HOME_FILES_MAX = 100
"""Files beside the terminal: manifests of an exercise, and what somebody saved of an answer."""

HOME_BYTES_MAX = 1_000_000
"""What they hold together: a long answer or a hundred manifests. They lie in every checkpoint."""

PROGRAM_DEPTH_MAX = 60
"""Brackets within brackets of a program for awk or jq, or of a Go template."""

JQ_CALLS_MAX = 60
"""Functions of a jq program that call each other: who calls itself for ever is told so."""

EXPLAINED_CHARACTERS_MAX = 10_000
"""Of an object that kubectl prints to explain what is wrong with a template."""

TRIMMED_CHARACTERS_MAX = 2_000
"""A value of which ${NAME%PATTERN} tries each end."""

DIFF_LINES_MAX = 1_000
"""Lines of each file that diff compares: it takes the square of them."""

KUSTOMIZE_DEPTH_MAX = 10
"""Kustomizations that build on others: one that builds on itself is told so."""

RANDOM_BYTES_MAX = 4_096
"""That `openssl rand` prints: a key needs 32."""

DAYS_MAX = 365_000
"""That `openssl -days` lets a certificate hold: dates end with the year 9999."""
