"""Serves a graph of a LangGraph project, with the environment's address, identity and token."""

import argparse
from pathlib import Path

from ..errors import AetherError
from . import run
from ._project import load


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="python -m aether.langgraph", description=__doc__, argument_default=argparse.SUPPRESS
    )
    add = parser.add_argument
    add("graph", nargs="?", default=None, help="the graph's name, if the project has several")
    add("--config", type=Path, default="langgraph.json", help="the path of langgraph.json")
    add("--approver", dest="approvers", action="append", metavar="USER", help="who may reply")
    add("--strict", action="store_true", help=argparse.SUPPRESS)  # It has no effect.
    add("--version", type=int, help="the version of the graph")
    add("--oldest", type=int, help="the lowest version whose calls this graph takes")
    add("--question-timeout", type=float, metavar="SECONDS", help="the time for a reply")
    add("--concurrency", type=int, help="the calls that this process runs at once")
    add("--attempts", type=int, help="the attempts of a call")
    add(
        "--input-key",
        dest="input_keys",
        action="append",
        metavar="KEY",
        help="a key of the state that a JSON request may set",
    )
    add("--output-key", metavar="KEY", help="the key of the state that has the answer")
    add("--stream", action=argparse.BooleanOptionalAction, help="show the text as it arrives")
    add("--shared-store", action="store_true", help="let all callers share one store")
    options = vars(parser.parse_args())
    try:
        graph, card = load(options.pop("config"), options.pop("graph"))
        run(graph, card=card, **options)
    except AetherError as error:
        parser.exit(1, f"{parser.prog}: {error}\n")


if __name__ == "__main__":
    main()
