"""Refuses a version of a framework that an adapter does not support."""

import dataclasses
import importlib.metadata
import re

from ..errors import InvalidArgument


@dataclasses.dataclass(frozen=True, slots=True)
class Framework:
    """A package, its supported versions, and the newest minor version that the tests run on."""

    package: str
    lowest: str
    below: str
    tested: str

    @property
    def supported(self) -> str:
        return f"{self.package}>={self.lowest},<{self.below}"

    @property
    def remedy(self) -> str:
        return f"upgrade aether-gateway, or install '{self.package}=={self.tested}.*'"

    def require_version(self) -> None:
        """Precedes the framework's imports. pip checks the range only if the extra is installed."""
        for module in ("filetype", "ormsgpack"):
            importlib.import_module(module)  # The caller names the extra that has a missing one.
        try:
            installed = importlib.metadata.version(self.package)
        except importlib.metadata.PackageNotFoundError:
            return  # The import reports a missing package, and a bundled one has no metadata.
        if not _numbers(self.lowest) <= _numbers(installed) < _numbers(self.below):
            raise ImportError(
                f"the adapter does not support {self.package} {installed}; "
                f"install '{self.supported}'"
            )

    def require_names(self, owner: object, *names: str, purpose: str = "") -> None:
        """Stops a worker from starting if it would fail its calls for lack of a private name."""
        for name in names:
            if not hasattr(owner, name):
                raise InvalidArgument(self.describe_lack(f"`{name}`", purpose))

    def describe_lack(self, missing: str, purpose: str = "") -> str:
        need = f"the adapter needs {missing} of {self.package} {purpose}".rstrip()
        return f"{need}; {self.remedy} (supported: {self.supported})"

    def is_older_than_tested(self) -> bool:
        return minor_version(self.package) < _numbers(self.tested)

    def is_newer_than_tested(self) -> bool:
        return minor_version(self.package) > _numbers(self.tested)


LANGGRAPH = Framework("langgraph", lowest="1.0.3", below="2", tested="1.3")
OPENAI_AGENTS = Framework("openai-agents", lowest="0.0.12", below="1", tested="0.30")
PYDANTIC_AI = Framework("pydantic-ai-slim", lowest="2.81", below="3", tested="2.82")

# LangGraph installs these packages, which have versions of their own.
LANGCHAIN_CORE = Framework("langchain-core", lowest="1", below="2", tested="1.9")
LANGGRAPH_PREBUILT = Framework("langgraph-prebuilt", lowest="1", below="2", tested="1.2")


def minor_version(package: str) -> list[int]:
    """Returns the first two numbers of a package's version, or none if it has no metadata."""
    try:
        return _numbers(importlib.metadata.version(package))[:2]
    except importlib.metadata.PackageNotFoundError:
        return []


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)[:3]]
