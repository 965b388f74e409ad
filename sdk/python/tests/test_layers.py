"""The SDK's private folders import each other in one direction."""

import ast
import graphlib
import pickle
from collections.abc import Iterator
from importlib.util import resolve_name

import aether
from private_names import ADAPTERS, ROOT, private_uses_in

# Each layer may import only the layers before it.
LAYERS = [
    {"proto", "_version"},
    {"errors"},
    {"_base", "notices"},
    {"_connection"},
    {"_messages"},
    {"_calls", "_services"},
    {"_journal"},
    {"_inference"},
    {"_worker"},
    {"_tasks"},
    {"_shutdown", "_views"},
    {"_client"},
    {"_adapter", "_main", "blocking"},
    {"langgraph", "openai_agents", "pydantic_ai", "testing"},
    {"__init__"},
]
RANKS = {name: rank for rank, layer in enumerate(LAYERS) for name in layer}

ADAPTER_MODULES = [
    path
    for folder in ["_adapter", *ADAPTERS]
    for path in (ROOT / folder).glob("*.py")
    if path != ROOT / "_adapter/host.py"
]

# In these places, a class uses its own member other than through `self`.
OWN_MEMBERS = {
    "_adapter/chat.py: _snapshot",
    "_adapter/memo.py: earlier._used",
    "_adapter/proxy.py: _original",
    "langgraph/_dictmessage.py: _message",
    "pydantic_ai/_history.py: history._chat",
}


def imported(node: ast.AST, package: str, *, types: bool = False) -> Iterator[str]:
    """Yields the full names that a module imports when it runs, and optionally for types."""
    if not types and isinstance(node, ast.If) and ast.unparse(node.test).endswith("TYPE_CHECKING"):
        return
    if isinstance(node, ast.Import):
        yield from (alias.name for alias in node.names)
    if isinstance(node, ast.ImportFrom):
        module = resolve_name("." * node.level + (node.module or ""), package)
        yield from (f"{module}.{alias.name}" for alias in node.names)
    for child in ast.iter_child_nodes(node):
        yield from imported(child, package, types=types)


def test_a_folder_imports_only_the_layers_before_it() -> None:
    wrong = []
    for path in ROOT.rglob("*.py"):
        parts = path.relative_to(ROOT).with_suffix("").parts
        own = parts[0]
        assert own in RANKS, f"move {path} into a folder, or give it a layer"
        package = ".".join(["aether", *parts[:-1]])
        for name in imported(ast.parse(path.read_text()), package):
            if not name.startswith("aether."):
                continue
            other = name.split(".")[1]
            if other != own and RANKS.get(other, len(LAYERS)) >= RANKS[own]:
                wrong.append(f"{path.relative_to(ROOT)} imports {name}")
    assert not wrong


def test_no_modules_import_each_other_even_for_types_or_inside_functions() -> None:
    names: dict[str, list[str]] = {}
    for path in ROOT.rglob("*.py"):
        parts = path.relative_to(ROOT.parent).with_suffix("").parts
        module, package = ".".join(parts).removesuffix(".__init__"), ".".join(parts[:-1])
        names[module] = list(imported(ast.parse(path.read_text()), package, types=True))
    graph = {
        module: {name if name in names else name.rpartition(".")[0] for name in used}
        for module, used in names.items()
    }
    graphlib.TopologicalSorter(graph).prepare()  # Its CycleError lists the modules of a circle.


def test_adapters_reach_the_engine_only_through_their_host() -> None:
    for path in ADAPTER_MODULES:
        for name in imported(ast.parse(path.read_text()), f"aether.{path.parent.name}", types=True):
            assert not name.startswith(("aether._journal", "aether._inference")), path


def test_adapters_use_private_names_only_in_their_host_and_in_compat() -> None:
    found = {
        f"{path.relative_to(ROOT)}: {use}"
        for path in ADAPTER_MODULES
        if path.name != "_compat.py"
        for use in private_uses_in(path)
    }
    assert found == OWN_MEMBERS, "move the SDK's names to host.py, and a framework's to _compat.py"


def test_a_pickle_finds_a_record_under_its_stored_module() -> None:
    assert pickle.loads(b"caether._conversation\nChatMessage\n.") is aether.ChatMessage
