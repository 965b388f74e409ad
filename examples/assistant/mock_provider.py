"""A stand-in for a payment provider. It prints its base URL.

`POST /payments` takes the URL to notify, and returns the link to a page with a button.
"""

import argparse
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

notify_urls: dict[str, str] = {}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.respond('<form method="post"><button>Pay</button></form>')

    def do_POST(self) -> None:
        if self.path == "/payments":
            page = f"/payments/{uuid.uuid4().hex}"
            notify_urls[page] = self.rfile.read(int(self.headers["Content-Length"])).decode()
            self.respond(f"http://{self.headers['Host']}{page}")
        elif self.path in notify_urls:
            urlopen(notify_urls[self.path], b'{"status": "paid"}', timeout=10).close()
            self.respond("You have paid.")
        else:
            self.send_error(404)

    def respond(self, text: str) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(text.encode())


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=8101, help="0 chooses a free port")
    with ThreadingHTTPServer(("127.0.0.1", parser.parse_args().port), Handler) as server:
        print(f"http://127.0.0.1:{server.server_port}", flush=True)
        server.serve_forever()
