"""The app's own database, in SQLite, and the accounts in it."""

import contextlib
import hashlib
import secrets
import sqlite3
from typing import Any

SCHEMA = "CREATE TABLE IF NOT EXISTS accounts (person TEXT PRIMARY KEY, password_hash TEXT)"


def query(schema: str, statement: str, *values: object) -> list[dict[str, Any]]:
    """Runs a statement, after the script `schema` has created any missing tables."""
    with contextlib.closing(sqlite3.connect("app.db", timeout=30)) as database, database:
        database.row_factory = sqlite3.Row
        database.executescript(schema)
        return [dict(row) for row in database.execute(statement, values)]


def back_up(path: str) -> None:
    query(SCHEMA, "VACUUM INTO ?", path)


def hash_password(password: str) -> str:
    """A fast hash suffices for random passwords. Those that people choose need a slow one."""
    return hashlib.sha256(password.encode(errors="replace")).hexdigest()


def new_password(person: str) -> str:
    password = secrets.token_urlsafe(16)
    query(SCHEMA, "INSERT OR REPLACE INTO accounts VALUES (?, ?)", person, hash_password(password))
    return password


def password_hash_of(person: str) -> str:
    """Returns the empty string for a person without an account."""
    rows = query(SCHEMA, "SELECT password_hash FROM accounts WHERE person = ?", person)
    return rows[0]["password_hash"] if rows else ""
