"""What differs on a newer Python."""

import ast
import re
import warnings
from pathlib import Path

from aether._inference.source import exits

SDK = Path(__file__).parent.parent


def test_no_exit_from_a_finally_block_stops_the_collection() -> None:
    """Python 3.14 warns of one when it compiles the file, and the suite fails on a warning."""
    found = 0
    for path in [*SDK.glob("src/**/*.py"), *SDK.glob("tests/**/*.py")]:
        text = path.read_text()
        if not re.search(r"\bfinally:", text):
            continue
        for block in ast.walk(ast.parse(text)):
            for statement in exits(getattr(block, "finalbody", ())):
                if not isinstance(statement, ast.Raise):
                    message = f"'{type(statement).__name__.lower()}' in a 'finally' block"
                    warnings.warn_explicit(message, SyntaxWarning, str(path), statement.lineno)
                    found += 1
    assert found, "remove this test, and the filter for that warning in pyproject.toml"
