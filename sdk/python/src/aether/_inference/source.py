"""Finds the statements around a line of a handler, and the objects that its names stand for."""

import ast
import builtins
import collections
import functools
import inspect
import linecache
import sys
import types
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

Block = ast.Try | ast.TryStar | ast.With | ast.AsyncWith
Scope = Mapping[str, Any]

EXIT_METHODS = ("__aexit__", "__exit__")

_RUNTIME = {__name__.partition(".")[0], *sys.stdlib_module_names}
_Function = ast.FunctionDef | ast.AsyncFunctionDef
_Loop = ast.For | ast.AsyncFor | ast.While


def is_runtime(module: object) -> bool:
    """Whether a module's name belongs to the SDK or to the standard library."""
    return str(module).partition(".")[0] in _RUNTIME


def blocks_around(code: types.CodeType, line: int) -> list[Block] | None:
    """Returns the inner blocks of a function before its outer ones, or None without its source."""
    nodes = _nodes(code.co_filename)
    if nodes is None:
        return None
    blocks = (node for node in reversed(nodes) if isinstance(node, Block))
    return [b for b in blocks if b.lineno >= code.co_firstlineno and spans([b], line)]


def body_of(code: types.CodeType) -> list[ast.stmt] | None:
    """Returns None without the function's source."""
    for node in _nodes(code.co_filename) or ():
        if isinstance(node, _Function) and node.name == code.co_name:
            first = node.decorator_list[0] if node.decorator_list else node
            if first.lineno == code.co_firstlineno:
                return node.body
    return None


def spans(statements: Iterable[ast.stmt], line: int) -> bool:
    return any(s.lineno <= line <= (s.end_lineno or 0) for s in statements)


def exits(nodes: Iterable[ast.AST], *, in_loop: bool = False) -> Iterator[ast.stmt]:
    """Yields each `raise`, `return`, `break` and `continue` that can leave some statements."""
    for node in nodes:
        if isinstance(node, ast.Raise | ast.Return):
            yield node
        elif isinstance(node, ast.Break | ast.Continue):
            yield from () if in_loop else (node,)
        elif not isinstance(node, _Function):
            yield from exits(ast.iter_child_nodes(node), in_loop=in_loop or isinstance(node, _Loop))


def scope_of(owner: types.FrameType | types.FunctionType) -> Scope:
    if isinstance(owner, types.FrameType):
        return collections.ChainMap(dict(owner.f_locals), owner.f_globals, vars(builtins))
    return collections.ChainMap(owner.__globals__, vars(builtins))


def resolve(node: ast.expr | None, scope: Scope) -> Any:
    """Returns the object that some names stand for, or BaseException if that is not plain."""
    match node:
        case ast.Name(id=name):
            return scope.get(name, BaseException)
        case ast.Attribute(value=owner, attr=name):
            return inspect.getattr_static(resolve(owner, scope), name, BaseException)
        case ast.Tuple(elts=members):
            return tuple(resolve(member, scope) for member in members)
    return BaseException


def fits(error: BaseException, classes: Any) -> bool:
    """Whether an `except` clause for some classes may take an exception."""
    try:
        return isinstance(error, classes)
    except TypeError:
        return True


@functools.lru_cache(maxsize=64)
def _nodes(path: str) -> list[ast.AST] | None:
    """Returns the blocks and functions of a file, the outer ones first, or None without source."""
    try:
        module = ast.parse("".join(linecache.getlines(path)))
    except SyntaxError:
        return None
    if not module.body:
        return None
    return [node for node in ast.walk(module) if isinstance(node, Block | _Function)]
