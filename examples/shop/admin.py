"""Adds accounts, and backs up the app's database."""

import argparse
import os
import re

import settings
import store


def person(text: str) -> str:
    match = re.fullmatch(r"([^/]+)/[\w.@+'-]+", text)
    if not match or match[1] not in settings.COMPANIES:
        companies = ", ".join(settings.COMPANIES)
        raise argparse.ArgumentTypeError(
            f"write COMPANY/NAME without spaces, for one of {companies}"
        )
    return text


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    account = commands.add_parser("account", help="create or reset an account; print its password")
    account.add_argument("person", type=person, help="such as acme/ann")
    commands.add_parser("backup", help="copy app.db to a new file").add_argument("file")
    args = parser.parse_args()

    if args.command == "backup":
        if os.path.exists(args.file):
            parser.error(f"{args.file} exists, and a backup overwrites nothing")
        store.back_up(args.file)
    else:
        print(store.new_password(args.person))


if __name__ == "__main__":
    os.umask(0o077)
    main()
