"""Packs a gateway binary into a wheel of aether-gateway-server, with the Python SDK's version.

    python scripts/server_wheel.py BINARY OS/ARCH DIRECTORY

The wheel has no Python code. pip installs the binary itself as `gateway`, so signals reach it.
"""

import base64
import hashlib
import runpy
import stat
import sys
import zipfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# The Linux binaries are static, so they suit glibc and musl. Go 1.26 needs macOS 12.
PLATFORM_TAGS = {
    "linux/amd64": ["manylinux_2_17_x86_64", "musllinux_1_1_x86_64"],
    "linux/arm64": ["manylinux_2_17_aarch64", "musllinux_1_1_aarch64"],
    "darwin/amd64": ["macosx_12_0_x86_64"],
    "darwin/arm64": ["macosx_12_0_arm64"],
}
METADATA = """\
Metadata-Version: 2.4
Name: aether-gateway-server
Version: {version}
Summary: The server and command line of Aether Gateway
License-Expression: Apache-2.0
License-File: LICENSE
Description-Content-Type: text/markdown

This package has the program `gateway`. `aether-gateway[server]` installs it with the Python SDK.
"""
WHEEL = """\
Wheel-Version: 1.0
Generator: aether-gateway
Root-Is-Purelib: false
"""


def record_line(path: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=")
    return f"{path},sha256={digest.decode()},{len(content)}\n"


def write_wheel(binary: Path, tags: list[str], directory: Path) -> None:
    version = runpy.run_path(str(ROOT / "sdk/python/src/aether/_version.py"))["__version__"]
    name = f"aether_gateway_server-{version}"
    program, info = f"{name}.data/scripts/gateway", f"{name}.dist-info"
    files = {
        program: binary.read_bytes(),
        f"{info}/licenses/LICENSE": (ROOT / "LICENSE").read_bytes(),
        f"{info}/METADATA": METADATA.format(version=version).encode(),
        f"{info}/WHEEL": (WHEEL + "".join(f"Tag: py3-none-{tag}\n" for tag in tags)).encode(),
    }
    record = "".join(record_line(path, content) for path, content in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()

    with zipfile.ZipFile(directory / f"{name}-py3-none-{'.'.join(tags)}.whl", "w") as wheel:
        for path, content in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (stat.S_IFREG | (0o755 if path == program else 0o644)) << 16
            wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)


def main() -> None:
    binary, platform, directory = sys.argv[1:]
    if platform in PLATFORM_TAGS:
        write_wheel(Path(binary), PLATFORM_TAGS[platform], Path(directory))
    else:
        print(f"{platform} gets no wheel, because {sys.argv[0]} has no tag for it", file=sys.stderr)


if __name__ == "__main__":
    main()
