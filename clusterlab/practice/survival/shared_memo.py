"""Keeps the steps of the week's tests in Redis, so that a full test carries on from its preview in any worker."""

import hashlib
import zlib
from typing import Any

import msgspec

from clusterlab.content.tasks.memo import Memo
from clusterlab.labs import results
from clusterlab.practice import limits
from clusterlab.runtime import keys
from simulation.lab.genesis import ENGINE, STATE


class SharedMemo(Memo):
    """Learners with the same shop share its steps too."""

    def find(self, inputs: object, kind: Any) -> Any:
        """Another release's value may have another shape, and is computed again."""
        if (content := keys.connection().get(_key(inputs))) is None:
            return None
        try:
            return msgspec.msgpack.decode(zlib.decompress(content), type=kind)
        except msgspec.ValidationError:
            return None

    def keep(self, inputs: object, value: object) -> None:
        """The oldest steps make room."""
        key, content = _key(inputs), zlib.compress(msgspec.msgpack.encode(value), 1)
        if len(content) <= limits.STEP_BYTES_MAX:
            keys.connection().set(key, content, ex=limits.STEP_KEPT_S)
            is_small = len(content) <= limits.SMALL_STEP_BYTES_MAX
            index = keys.recording("steps:small" if is_small else "steps:large")
            most = limits.SMALL_STEPS_MAX if is_small else limits.LARGE_STEPS_MAX
            results.keep_latest(index, key, limits.STEP_KEPT_S, most)


def _key(inputs: object) -> str:
    digest = hashlib.sha256(msgspec.msgpack.encode((ENGINE, STATE, inputs))).hexdigest()
    return keys.recording(f"step:{digest}")


SHARED_MEMO = SharedMemo()
