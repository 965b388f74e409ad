"""Refuses a version of a framework that an adapter does not support."""

import importlib.metadata
import re


def require_version(package: str, lowest: str, below: str) -> None:
    """Precedes the framework's imports. pip checks the range only if the extra is installed."""
    for module in ("charset_normalizer", "filetype", "ormsgpack"):
        importlib.import_module(module)  # The caller names the extra that has a missing one.
    try:
        installed = importlib.metadata.version(package)
    except importlib.metadata.PackageNotFoundError:
        return  # The import reports a missing package, and a bundled one has no metadata.
    if not _numbers(lowest) <= _numbers(installed) < _numbers(below):
        raise ImportError(
            f"the adapter does not support {package} {installed}; "
            f"install '{package}>={lowest},<{below}'"
        )


def minor_version(package: str) -> list[int]:
    """Returns the first two numbers of a package's version, or none if it has no metadata."""
    try:
        return _numbers(importlib.metadata.version(package))[:2]
    except importlib.metadata.PackageNotFoundError:
        return []


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]
