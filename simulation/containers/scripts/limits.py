"""Limits for the scripts that containers run."""

from simulation.kernel.units import MINUTE, Duration

SCRIPT_WORK_EARNED_PER_MS = 2
"""Work budget that a script gains per simulated millisecond. It covers a few dozen commands a second."""

LAB_WORK_EARNED_PER_MS = 10
"""Work budget that all pod scripts share per simulated millisecond, so that replicas can't multiply the cost."""

LAB_WORK_DEBT_MAX: Duration = 2 * MINUTE
"""How far scripts may overdraw the shared budget. Beyond this, the lab counts as crowded and throttles them."""

CROWDED_WORK_DIVISOR = 40
"""The divisor for each script's budget in a crowded lab. It stops expensive scripts without affecting ordinary ones."""

CATCH_UP_STEPS_MAX = 300
"""Script steps that are replayed to recover the log of a saved lab. The script continues from there."""

EXEC_WORK_MAX = 100_000
"""Work budget for one run of an exec probe or a hook. It's small because they run often."""

SCRIPT_JOBS_MAX = 20
"""Background jobs of one script. Each one is saved in every checkpoint."""

SCRIPT_NOTES_MAX = 10
"""Notes about unsimulated steps that are kept per script, for translation and for the inspector."""

SCRIPT_LOG_CHARACTERS_MAX = 160 * 1024
"""Size of a script's stored log. It's saved in every checkpoint, and holds a namespace's pods as JSON."""

STEADY_ITERATIONS_SHOWN = 100
"""The latest iterations of a steady loop that are computed when its log or files are read."""

STEADY_SAMPLE_CHARACTERS_MAX = 16 * 1024
"""Output of other programs in one iteration of a steady loop. It's saved in every checkpoint."""

STEADY_TIME_MAX: Duration = 10 * MINUTE
"""How long a steady loop reuses its network results if nothing reports a change."""

PYTHON_STEPS_MAX = 10_000
"""Statements that `python -c` runs. A longer program's result is treated as unknown."""

PYTHON_DEPTH_MAX = 100
"""Nested statements and expressions in `python -c`. The host's own recursion limit depends on its version."""

PYTHON_VALUE_MAX = 10**15
"""The largest integer in `python -c`, because arithmetic on huge numbers is slow."""

PYTHON_SLEEPS_MAX = 200
"""Calls of time.sleep in `python -c`. The output between them is saved in every checkpoint."""
