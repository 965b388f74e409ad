"""Checkpoints hold pickles of the SDK's records, and a pickle names the module of each class.

To record a release, run this file with that release's `src` in PYTHONPATH, and name the output.
"""

import dataclasses
import inspect
import pickle
import sys
from pathlib import Path

import aether

# The fields that the recorded release lacks, with the values that its pickles must get.
ADDED_FIELDS: dict[str, dict[str, object]] = {
    "aether.Options": {"recover": None, "wait_for_log": None, "in_order": False},
    "aether.connect": {"recover": None, "wait_for_log": None, "in_order": False},
    "aether.Progress": {"age": 0, "attempt": 0},
    "aether.TaskInfo": {
        "report_timeout": None,
        "last_report": None,
        "viewer": "",
        "notify": False,
        "start_at": None,
        "watchers": (),
        "_result": b"",
        "_result_error": "",
    },
    "aether.Trigger": {"id": "", "time_ms": 0},
}


def samples() -> dict[str, object]:
    """Returns each public class, and an instance of each record, by name."""
    found: dict[str, object] = {}
    for module in (aether, aether.notices):
        for name, kind in inspect.getmembers(module, inspect.isclass):
            found[f"class {module.__name__}.{name}"] = kind
            if dataclasses.is_dataclass(kind):
                found[f"{module.__name__}.{name}"] = record = object.__new__(kind)
                for field in dataclasses.fields(kind):
                    object.__setattr__(record, field.name, field.name)
    return found


def contents(sample: object) -> object:
    return sample if inspect.isclass(sample) else (type(sample), dataclasses.asdict(sample))


def test_pickles_of_a_release_load() -> None:
    stored = pickle.loads((Path(__file__).parent / "testdata/0.6.0.pickle").read_bytes())
    current = samples()
    assert isinstance(stored["aether.Receipt"], aether.Receipt)
    for name, defaults in ADDED_FIELDS.items():
        for field, default in defaults.items():
            object.__setattr__(current[name], field, default)
    for name, sample in stored.items():
        assert contents(sample) == contents(current[name]), name


if __name__ == "__main__":
    Path(sys.argv[1]).write_bytes(pickle.dumps(samples()))
