"""What `help()` shows for the classes of options."""

import pydoc
import re

import pytest

import aether
import aether.testing


def unexplained(options):
    shown = pydoc.render_doc(options, renderer=pydoc.plaintext)
    attributes = shown.partition("Attributes:")[2].partition("Method")[0]
    explained = re.findall(r"^ \| +(\w+): \S+ ", attributes, re.M)
    return {name for name in options.__annotations__ if name != "_"} - set(explained)


OPTIONS = [getattr(aether, name) for name in aether.__all__ if name.endswith("Options")]


@pytest.mark.parametrize("options", [*OPTIONS, aether.Report, aether.testing.Script])
def test_help_explains_each_option(options):
    assert aether.CallOptions in OPTIONS
    assert not unexplained(options)
