"""Writes the copy of proto/ for Java and Kotlin. scripts/dist.sh runs it.

    python3 scripts/jvm_protos.py ARCHIVE

The copy has the same wire format, service names and JSON names. The originals cannot change,
because programs in other languages use their fields' names.
"""

import re
import sys
import tarfile
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parent.parent / "proto"
JAVA_PACKAGE = "io.github.aethergateway"
PACKAGE = re.compile(r"^package aether\.([\w.]+);$", re.M)
GO_PACKAGE = re.compile(r"^option go_package = .*$", re.M)
# The getter of such a field would collide with the static getDescriptor() of every message.
DESCRIPTOR_FIELD = re.compile(r"^( +[\w.<>, ]+) descriptor = (\d+);", re.M)


def for_jvm(source: Path) -> str:
    text = source.read_text(encoding="utf-8")
    package = PACKAGE.search(text)
    if not package or not GO_PACKAGE.search(text):
        sys.exit(f"{source} needs a package below aether, and the option go_package")
    # The suffix keeps the file's class apart from its messages, also where case does not count.
    outer_class = source.stem.title().replace("_", "") + "Proto"
    options = (
        f'option java_package = "{JAVA_PACKAGE}.{package[1]}";\n'
        f'option java_outer_classname = "{outer_class}";\n'
        "option java_multiple_files = true;"
    )
    text = GO_PACKAGE.sub(options, text)
    return DESCRIPTOR_FIELD.sub(r'\1 descriptor_value = \2 [json_name = "descriptor"];', text)


def main(archive: str) -> None:
    with tempfile.TemporaryDirectory() as temp, tarfile.open(archive, "w") as tar:
        for source in sorted(SOURCE.glob("aether/**/*.proto")):
            copy = Path(temp, source.name)
            copy.write_text(for_jvm(source), encoding="utf-8")
            tar.add(copy, source.relative_to(SOURCE.parent))
        tar.add(SOURCE.parent / "LICENSE", "proto/LICENSE")


if __name__ == "__main__":
    main(*sys.argv[1:])
