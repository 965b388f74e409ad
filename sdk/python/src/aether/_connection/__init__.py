"""Sessions with a gateway: options, credentials, the stream, requests and reconnects."""
