"""Loads a graph from a project's langgraph.json."""

import importlib
import io
import logging
import os
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import dotenv
from langgraph.graph import StateGraph
from pydantic import BaseModel, ValidationError

from .._adapter.content import interpret
from .._connection.card import Card
from ..errors import InvalidArgument
from ._options import GraphSource

log = logging.getLogger("aether")


class _Entry(BaseModel):
    path: str
    description: str = ""


class _Project(BaseModel):
    graphs: dict[str, str | _Entry]
    dependencies: list[str] = []
    env: str | dict[str, Any] | None = None
    store: dict[str, Any] | None = None
    auth: Any = None
    http: Any = None


def load(path: Path, name: str | None) -> tuple[GraphSource, Card]:
    """Enters the project's directory, sets its environment, and imports one of its graphs."""
    project = _read(path)
    entry = _select(project, name)
    _reject_unsupported(project)
    os.chdir(path.parent)
    _set_environment(project.env)
    for dependency in reversed([".", *project.dependencies]):
        folders = (Path(dependency), Path(dependency, "src"))
        sys.path[:0] = [str(folder.resolve()) for folder in folders if folder.is_dir()]
    _warn_of_unused(project)
    location, _, variable = entry.path.rpartition(":")
    if not location:
        raise InvalidArgument(f"the graph {entry.path!r} must have the form ./agent.py:graph")
    graph: Any = getattr(_import(location), variable, None)
    if graph is None:
        raise InvalidArgument(f"{location} has no variable {variable!r}")
    source = graph.compile() if isinstance(graph, StateGraph) else graph
    return source, Card(description=entry.description)


def _read(path: Path) -> _Project:
    try:
        return _Project.model_validate_json(_read_text(path))
    except ValidationError as error:
        first = error.errors()[0]
        raise InvalidArgument(": ".join(map(str, (path, *first["loc"], first["msg"])))) from None


def _read_text(path: Path) -> str:
    try:
        content = interpret(path.name, "text/plain", path.read_bytes())
    except OSError as error:
        raise InvalidArgument(f"cannot read {path}: {error.strerror}") from None
    if not isinstance(content, str):
        raise InvalidArgument(f"{path} is not UTF-8 text; save the file as UTF-8")
    return content


def _select(project: _Project, name: str | None) -> _Entry:
    if name is None and len(project.graphs) == 1:
        [name] = project.graphs
    if name not in project.graphs:
        raise InvalidArgument(f"name one of the project's graphs: {list(project.graphs)}")
    entry = project.graphs[name]
    return _Entry(path=entry) if isinstance(entry, str) else entry


def _set_environment(env: str | dict[str, Any] | None) -> None:
    """The process's own variables win, and the file is optional, as in a container."""
    if isinstance(env, dict):
        for key, value in env.items():
            os.environ.setdefault(key, str(value))
    elif env and Path(env).exists():
        dotenv.load_dotenv(stream=io.StringIO(_read_text(Path(env))))


def _reject_unsupported(project: _Project) -> None:
    """Without these settings, the graph would admit other callers or recall other items."""
    if project.auth:
        raise InvalidArgument(
            "the project's own authorisation would not run; limit the callers with the gateway's "
            "access rules (docs/operate/security.md), and remove `auth` from the project"
        )
    if (project.store or {}).get("index"):
        raise InvalidArgument(
            "the adapter's store cannot search by meaning; compile the graph with a store of its "
            "own, or accept the newest items, and remove `store.index` from the project"
        )


def _warn_of_unused(project: _Project) -> None:
    store = project.store or {}
    for setting, consequence in (
        (project.http, "http: the project's own routes are not served"),
        (store.get("ttl"), "store.ttl: items do not expire"),
        (store.get("path"), "store.path: the items are in the gateway's keys"),
    ):
        if setting:
            log.warning("ignoring the project's setting %s", consequence)


def _import(location: str) -> ModuleType:
    if not location.endswith(".py"):
        return importlib.import_module(location)
    file = Path(location.replace("\\", "/")).resolve()
    if not file.is_file():
        raise InvalidArgument(f"the project has no file {location}")
    # The module gets the name by which the project imports it, so that it runs only once.
    root = _import_root(file)
    sys.path.insert(0, str(root))
    name = ".".join(file.relative_to(root).with_suffix("").parts)
    return importlib.import_module(name.removesuffix(".__init__"))


def _import_root(file: Path) -> Path:
    """Returns the nearest folder above the file's packages, preferring one on the import path."""
    folders = [folder for folder in file.parents if not (folder / "__init__.py").exists()]
    return next((folder for folder in folders if str(folder) in sys.path), folders[0])
