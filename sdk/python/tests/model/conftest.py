from collections.abc import Iterator

import pytest
from model_server import ModelServer


@pytest.fixture(scope="module")
def model_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ModelServer]:
    server = ModelServer(tmp_path_factory.mktemp("model") / "log")
    try:
        yield server.start()
    finally:
        server.kill()
