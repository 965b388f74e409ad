"""Files in calls: attachments, and content that exceeds the payload limit."""

import asyncio
import contextlib
import functools
import io
import logging
import mimetypes
import os
import uuid
from collections.abc import AsyncGenerator, AsyncIterator, Iterable, Iterator
from pathlib import Path
from typing import BinaryIO, TypeAlias

from .. import proto as pb
from .._base import checks as check
from ..errors import InvalidArgument
from .transfer import Transfers

log = logging.getLogger("aether")

FileSource: TypeAlias = str | os.PathLike[str] | bytes | bytearray | memoryview | BinaryIO

_MAX_FILES = 32
_MAX_FILE_NAME = 1024


class File:
    """A file to upload: a path, bytes, or a seekable binary file from its current position.

    Args:
        name: The default is the last part of the path.
        media_type: The default follows from the name.
    """

    def __init__(self, source: FileSource, name: str = "", media_type: str = "") -> None:
        if isinstance(source, str | os.PathLike):
            name = name or Path(source).name
        elif not isinstance(source, bytes | bytearray | memoryview):
            if isinstance(source, io.TextIOBase) or not getattr(source, "seekable", bool)():
                raise InvalidArgument("a File takes a path, bytes, or a seekable binary file")
            if isinstance(path := getattr(source, "name", None), str):
                name = name or Path(path).name
        self.name = check.text("the file's name", name or "", _MAX_FILE_NAME)
        guessed, compression = mimetypes.guess_type(f"/{self.name}")
        default = guessed if guessed and not compression else "application/octet-stream"
        self.media_type = check.text("media_type", media_type or default, check.MAX_NAME)
        self._source = source
        self._shared = asyncio.Lock()

    def __repr__(self) -> str:
        return f"<File {self.name!r}>"

    @contextlib.asynccontextmanager
    async def _open(self) -> AsyncIterator[BinaryIO]:
        source = self._source
        if isinstance(source, str | os.PathLike):
            with await asyncio.to_thread(_open_path, Path(source)) as opened:
                yield opened
        elif isinstance(source, bytes | bytearray | memoryview):
            yield io.BytesIO(source)
        else:
            async with self._shared:  # Concurrent uploads would move each other's position.
                with _keeping_position(source):
                    yield source


def _regular(path: Path) -> Path:
    if path.exists() and not path.is_file():
        raise InvalidArgument(f"{path} is not a regular file")
    return path


def _open_path(path: Path) -> BinaryIO:
    return _regular(path).open("rb")


def _destination(path: Path) -> tuple[Path, int]:
    """Returns the file that a download replaces, and permissions that keep it as private."""
    path = _regular(path).resolve()
    return path, path.stat().st_mode & 0o777 | 0o200 if path.exists() else 0o666


@contextlib.contextmanager
def _keeping_position(source: BinaryIO) -> Iterator[int]:
    position = source.tell()
    try:
        yield position
    finally:
        source.seek(position)


class StoredFileFields:
    """A file that the gateway has. Attaching it to another call copies nothing.

    Attributes:
        name: Text that the uploader chose. It can have slashes, but does not leave a folder to
            which you join it.
        size: In bytes.
        sha256: The digest of the bytes, in hexadecimal.
    """

    def __init__(self, ref: pb.FileRef) -> None:
        self._ref = pb.FileRef()
        self._ref.CopyFrom(ref)
        self._ref.content = False
        self.id: str = ref.id
        self.name: str = ref.name
        self.media_type: str = ref.media_type or "text/plain"
        self.size: int = ref.size
        self.sha256: str = ref.sha256.hex()

    def __repr__(self) -> str:
        return f"<StoredFile {self.name!r} of {self.size} bytes>"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, StoredFileFields) and other.id == self.id

    def __hash__(self) -> int:
        return hash(self.id)


Attachment: TypeAlias = File | StoredFileFields


class StoredFile(StoredFileFields):
    """A file of a call. `async for` yields its bytes in pieces, across reconnects.

    `read` holds the whole file in memory, so use `save` or `async for` for a large one.

    A file expires with the last call that refers to it. An upload that no call uses expires after
    an hour.
    """

    def __init__(self, ref: pb.FileRef, transfers: Transfers) -> None:
        super().__init__(ref)
        self._transfers = transfers

    def __aiter__(self) -> AsyncGenerator[bytes, None]:
        return self._transfers.download(self._ref)

    def __deepcopy__(self, memo: object) -> "StoredFile":
        return self

    async def read(self) -> bytes:
        """Returns all bytes."""
        return b"".join([chunk async for chunk in self])

    async def save(self, path: str | os.PathLike[str]) -> None:
        """Streams the bytes to a path. The file appears complete or not at all."""
        path, mode = await asyncio.to_thread(_destination, Path(path))
        partial = path.with_name(f".{uuid.uuid4().hex}.part")
        try:
            partial.touch(mode, exist_ok=False)
            with partial.open("wb") as target:
                async with contextlib.aclosing(aiter(self)) as chunks:
                    async for chunk in chunks:
                        await asyncio.to_thread(target.write, chunk)
            partial.replace(path)
        finally:
            partial.unlink(missing_ok=True)

    async def link(self) -> str:
        """Returns a URL that downloads the file without a credential, for ten minutes."""
        return (await self._transfers.ticket(self._ref)).url


class Files(Transfers):
    """Converts between the content of a program and that of the protocol."""

    @functools.cached_property
    def _prefetched(self) -> dict[str, bytes]:
        return {}

    def wrap(self, refs: Iterable[pb.FileRef]) -> tuple[StoredFile, ...]:
        return tuple(StoredFile(ref, self) for ref in refs)

    async def find(self, file_id: str, call_id: str) -> StoredFile:
        check.text("the file's id", file_id, check.MAX_ID)
        ref = pb.FileRef(id=file_id, task_id=check.text("call_id", call_id, check.MAX_ID))
        return StoredFile((await self.ticket(ref)).file, self)

    async def prefetch(self, content: pb.StoredEvent) -> None:
        """Downloads content that has travelled as a file, so that `fetch` need not wait."""
        if content.files and (ref := content.files[0]).content:
            self._prefetched[ref.id] = await StoredFile(ref, self).read()

    async def fetch(self, content: pb.StoredEvent | pb.CallStep) -> None:
        """Replaces the placeholder of content that has travelled as a file."""
        if content.files and (ref := content.files[0]).content:
            data = self._prefetched.pop(ref.id, None) or await StoredFile(ref, self).read()
            content.data, content.media_type = data, ref.media_type
            del content.files[0]

    async def store(self, file: Attachment, workspace: str = "", call_id: str = "") -> pb.FileRef:
        """Uploads a file to a workspace, or to that of a call, unless the gateway has it."""
        if isinstance(file, StoredFileFields):
            return file._ref
        async with file._open() as source:
            with _keeping_position(source) as start:
                size = max(source.seek(0, os.SEEK_END) - start, 0)
            if start and not size:
                log.warning(
                    "the upload of %r is empty, because its stream is at the end; call seek(0)",
                    file.name,
                )
            ref = pb.FileRef(name=file.name, media_type=file.media_type, size=size, task_id=call_id)
            return await self.upload(source, ref, workspace)

    async def spill(
        self, media_type: str, data: bytes, workspace: str = "", call_id: str = ""
    ) -> tuple[str, bytes, list[pb.FileRef]]:
        """Returns the media type, data and files for content. It uploads large content."""
        if len(data) <= self.connection.session.max_payload:
            return media_type, data, []
        return "", b"", [await self.store_content(media_type, data, workspace, call_id)]

    async def store_content(
        self, media_type: str, data: bytes, workspace: str, call_id: str
    ) -> pb.FileRef:
        ref = pb.FileRef(media_type=media_type, size=len(data), task_id=call_id)
        ref = await self.upload(io.BytesIO(data), ref, workspace)
        ref.content = True
        return ref

    @contextlib.asynccontextmanager
    async def attach(
        self,
        media_type: str,
        data: bytes,
        files: Iterable[Attachment] | None,
        workspace: str = "",
        call_id: str = "",
    ) -> AsyncIterator[tuple[str, bytes, list[pb.FileRef]]]:
        """Is `spill` with attachments. It then discards the uploads that no call has taken."""
        attached = list(files) if isinstance(files, Iterable) else [files] if files else []
        if len(attached) > _MAX_FILES or not all(isinstance(f, Attachment) for f in attached):
            raise InvalidArgument(f"files takes up to {_MAX_FILES} of aether.File or StoredFile")
        media_type, data, refs = await self.spill(media_type, data, workspace, call_id)
        uploads = refs.copy()
        try:
            for file in attached:
                refs.append(await self.store(file, workspace, call_id))
                if isinstance(file, File):
                    uploads.append(refs[-1])
            yield media_type, data, refs
        finally:
            if uploads:
                await asyncio.gather(*map(self.discard, uploads))
