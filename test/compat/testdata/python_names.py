"""Prints facts about the public interface of the package `aether`, one a line.

With the names of modules as arguments, it describes only those.

    NAME                      a module's export, or a member of an exported class
    NAME extends BASE         an exported or built-in base class
    NAME value 'V'            a value of a Literal
    NAME is async             or `is plain`, for a function
    NAME argument N PARAMETER the Nth positional parameter; `_` if it is only positional
    NAME keyword PARAMETER    also a key of `**options: Unpack[...]`; `**` for any keyword
    NAME needs only (A, B)    no other parameter is required

An addition removes no fact. A function needs only more than it requires, too, so the program also
prints each `needs only` line of its standard input that holds.
"""

import importlib
import inspect
import re
import sys
import typing
from collections.abc import Callable, Iterator
from dataclasses import is_dataclass
from inspect import Parameter
from types import ModuleType

import aether
import aether.proto

required: dict[str, set[str]] = {}


def exports(module: object) -> dict[str, object]:
    """Returns `__all__` or, without it, the public classes that the module does not import."""
    if names := getattr(module, "__all__", None):
        return {name: getattr(module, name) for name in names}
    return {
        name: value
        for name, value in inspect.getmembers(module, inspect.isclass)
        if not name.startswith("_") and value.__module__ == module.__name__
    }


def function(name: str, value: Callable[..., object], skip: int = 0) -> Iterator[str]:
    needs = required[name] = set()
    parameters = list(inspect.signature(value).parameters.values())[skip:]
    for number, p in enumerate(parameters, 1):
        if p.kind is Parameter.VAR_POSITIONAL:
            yield f"{name} argument *"
        elif p.kind is Parameter.VAR_KEYWORD and typing.get_origin(p.annotation) is typing.Unpack:
            (options,) = typing.get_args(p.annotation)
            yield from (f"{name} keyword {key}" for key in options.__annotations__)
            needs |= options.__required_keys__
        elif p.kind is Parameter.VAR_KEYWORD:
            yield f"{name} keyword **"
        else:
            by_name = p.kind is not Parameter.POSITIONAL_ONLY
            if p.kind is not Parameter.KEYWORD_ONLY:
                yield f"{name} argument {number} {p.name if by_name else '_'}"
            if by_name:
                yield f"{name} keyword {p.name}"
            if p.default is Parameter.empty:
                needs.add(p.name if by_name else str(number))
    yield f"{name} needs only ({', '.join(sorted(needs))})"


def is_public(member: str) -> bool:
    protocols = "a?(enter|exit|iter|next)|await"
    return not member.startswith("_") or bool(re.fullmatch(f"__({protocols})__", member))


def members(name: str, cls: type, public: dict[object, str]) -> Iterator[str]:
    for base in cls.__mro__[1:-1]:
        if base in public or base.__module__ == "builtins":
            yield f"{name} extends {public.get(base, base.__name__)}"
    own = [base for base in cls.__mro__ if base.__module__.startswith("aether")]
    for base in own:
        attributes = set(vars(base)) | set(vars(base).get("__annotations__", ()))
        if (init := vars(base).get("__init__")) and not is_dataclass(base):
            attributes |= set(
                re.findall(r"\bself\.(\w+)(?:: [^=\n]+)? = ", inspect.getsource(init))
            )
        for member in filter(is_public, attributes):
            yield f"{name}.{member}"
            if inspect.isfunction(value := inspect.getattr_static(cls, member, None)):
                yield from routine(f"{name}.{member}", value, skip=1)
    # Only the SDK constructs the other classes.
    if is_dataclass(cls) or issubclass(cls, BaseException) or cls is aether.blocking.Client:
        yield from function(name, cls.__init__, skip=1)


def routine(name: str, value: Callable[..., object], skip: int = 0) -> Iterator[str]:
    yield f"{name} is {'async' if inspect.iscoroutinefunction(value) else 'plain'}"
    yield from function(name, value, skip)


def facts(*modules: ModuleType) -> Iterator[str]:
    names = {
        f"{module.__name__}.{name}": value
        for module in modules
        for name, value in exports(module).items()
    }
    public = {value: name for name, value in names.items() if inspect.isclass(value)}
    for name, value in names.items():
        yield name
        if inspect.isclass(value) and public[value] == name:
            yield from members(name, value, public)
        elif inspect.isfunction(value):
            yield from routine(name, value)
        elif typing.get_origin(value) is typing.Literal:
            yield from (f"{name} value {literal!r}" for literal in typing.get_args(value))


def generated_names() -> Iterator[str]:
    # buf guards the members of generated classes.
    for name, value in inspect.getmembers(aether.proto):
        if hasattr(value, "DESCRIPTOR") and not inspect.ismodule(value):
            yield f"aether.proto.{name}"


if sys.argv[1:]:
    print("\n".join(facts(*map(importlib.import_module, sys.argv[1:]))))
else:
    print("\n".join(facts(aether.errors, aether.notices, aether.blocking, aether)))
    print("\n".join(generated_names()))
for line in sys.stdin.read().splitlines():
    if match := re.fullmatch(r"(\S+) needs only \((.*)\)", line):
        needs = required.get(match[1])
        if needs is not None and needs <= set(match[2].split(", ")):
            print(line)
