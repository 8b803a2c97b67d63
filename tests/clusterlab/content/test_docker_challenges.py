"""Challenges also work on servers without Kubernetes."""

from clusterlab.content.challenges.loader import SAMPLE_SEED, load_challenge
from clusterlab.content.lessons import registry
from clusterlab.content.tasks.grader import record_check
from clusterlab.content.tasks.proof import open_task


def test_the_replay_of_a_blackout_shows_the_container_that_stayed_stopped():
    folder = registry.COURSE_DIR / "03-who-repairs-it-at-night"
    task = load_challenge(registry.load_folder(folder, try_labs=False), SAMPLE_SEED)

    recording = record_check(task, "blackout", open_task(task))

    first, *later = (bytes(frame) for _, frame in recording.frames)
    assert b"exited" not in first
    assert any(b"exited" in frame for frame in later)
