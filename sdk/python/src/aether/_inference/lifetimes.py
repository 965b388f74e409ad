"""Tells the objects of one run from those that outlive it, such as a global list or a cache."""

import asyncio
import collections
import contextvars
import functools
import gc
import inspect
import sys
import threading
import types
from collections.abc import Iterable, Iterator
from typing import Any

_SDK = __name__.partition(".")[0]
_LEAVES = frozenset({str, bytes, int, float, bool, types.NoneType, types.CodeType})
_RUNNING = (
    types.FrameType,
    types.CoroutineType,
    types.GeneratorType,
    types.AsyncGeneratorType,
    asyncio.Future,
    asyncio.AbstractEventLoop,
    contextvars.Context,
    threading.Thread,
)
"""These lead to the variables of running handlers."""

FUNCTIONS = (types.FunctionType, types.MethodType, functools.partial, types.CellType)
"""Functions, and the variables of their closures."""


def parts_of(value: Any) -> dict[Any, Any]:
    """Returns what one of FUNCTIONS holds, apart from its module. Only a cell can change."""
    if type(value) is types.CellType:
        try:
            return {"cell_contents": value.cell_contents}
        except ValueError:  # The variable is unbound.
            return {}
    if type(value) is types.MethodType:
        return {"self": value.__self__, "function": value.__func__}
    if type(value) is functools.partial:
        return {"function": value.func} | dict(enumerate(value.args)) | value.keywords
    cells = dict(zip(value.__code__.co_freevars, value.__closure__ or (), strict=True))
    return cells | dict(enumerate(value.__defaults__ or ())) | (value.__kwdefaults__ or {})


def _file_of(module: object) -> str:
    """Returns a module's path, or "". `getattr` would load a lazy module."""
    return str(inspect.getattr_static(module, "__file__", None) or "")


@functools.cache
def is_library(module: str) -> bool:
    package = module.partition(".")[0]
    path = _file_of(sys.modules.get(module))
    return package == _SDK or package in sys.stdlib_module_names or "-packages" in path


class Lifetimes:
    """An object outlives a run if the handler's function or the program's modules lead to it."""

    def __init__(self) -> None:
        self.handler: object = None
        self._known: dict[int, tuple[object, bool]] = {}
        """It keeps each object, so that no other gets its id."""

    @functools.cached_property
    def enclosed(self) -> dict[int, object]:
        """The handler's own variables, by id. They are known to outlive it without a search."""
        found, pending = {id(self.handler): self.handler}, [self.handler]
        for value in pending:
            for part in parts_of(value).values() if type(value) in FUNCTIONS else ():
                if id(part) not in found:
                    found[id(part)] = part
                    pending.append(part)
        return found

    def is_own(self, function: types.FunctionType) -> bool:
        """Whether a function belongs to the program, which may be installed like a library."""
        module = _module_of(function)
        return not is_library(module) or _package_of(module) in self._packages

    @functools.cached_property
    def _packages(self) -> set[str]:
        functions = (f for f in self.enclosed.values() if type(f) is types.FunctionType)
        return {_package_of(_module_of(function)) for function in functions} - {_SDK}

    def outliving(self, objects: Iterable[object]) -> set[int]:
        """Returns the ids of those objects that outlive the run."""
        asked = {id(value): value for value in objects}
        unknown = asked.keys() - self._known.keys()
        self._known |= {key: (asked[key], False) for key in unknown}
        for value in self._reachable() if unknown else ():
            if id(value) in unknown:
                unknown.remove(id(value))
                self._known[id(value)] = value, True
                if not unknown:
                    break
        return {key for key in asked if self._known[key][1]}

    def _modules(self) -> list[types.ModuleType]:
        """Returns the loaded modules of the program."""
        return [
            module
            for name, module in sys.modules.copy().items()
            if issubclass(type(module), types.ModuleType)
            and (not is_library(name) or _package_of(name) in self._packages)
        ]

    def _reachable(self) -> Iterator[object]:
        """Yields the nearest objects first, and those of the handler before the other modules'."""
        seen = {id(self.handler), id(sys.modules)}
        installed: set[str] = set()
        yield from _search([self.handler], seen, installed)
        yield from _search(self._modules(), seen, installed | self._packages)


def _search(roots: Iterable[object], seen: set[int], installed: set[str]) -> Iterator[object]:
    pending = collections.deque(roots)
    while pending:
        value = pending.popleft()
        if type(value) is types.FunctionType and not installed:
            installed |= {_package_of(value.__module__)} - {_SDK}  # The program may be installed.
        for referent in _referents(value, installed):
            if type(referent) not in _LEAVES and id(referent) not in seen:
                seen.add(id(referent))
                pending.append(referent)
                yield referent


def _referents(value: object, installed: set[str]) -> list[object]:
    def is_program(module: object) -> bool:
        return _package_of(module) in installed or not is_library(str(module))

    kind = type(value)  # isinstance would wake a lazy proxy.
    if type(value) is types.FunctionType:
        variables = value.__globals__ if is_program(value.__globals__.get("__name__")) else None
        return [value.__closure__, value.__defaults__, value.__kwdefaults__, variables]
    if issubclass(kind, types.ModuleType | type):
        module = (
            vars(value).get("__module__")
            if issubclass(kind, type)
            else inspect.getattr_static(value, "__name__", None)
        )
        return gc.get_referents(value) if module and is_program(module) else []
    if issubclass(kind, _RUNNING) or _package_of(kind.__module__) == _SDK:
        return []
    return gc.get_referents(value)


def _module_of(function: types.FunctionType) -> str:
    """A decorator copies `__module__`, but not the globals."""
    return str(function.__globals__.get("__name__"))


def _package_of(module: object) -> str:
    return str(module).partition(".")[0]
