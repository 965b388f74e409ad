"""The shop's own data, in SQLite. Replace it with your systems for orders and accounts."""

import contextlib
import hashlib
import secrets
import sqlite3
from typing import Any

SCHEMA = """
CREATE TABLE IF NOT EXISTS accounts (person TEXT PRIMARY KEY, password_hash TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS orders (
    number TEXT PRIMARY KEY, customer TEXT NOT NULL, item TEXT NOT NULL,
    price TEXT NOT NULL, status TEXT NOT NULL
);
CREATE INDEX IF NOT EXISTS orders_by_customer ON orders (customer);
"""
SAMPLE_ORDERS = [
    ("8842", "acme/ann", "Teapot", "40.00 EUR", "shipped"),
    ("8843", "acme/ann", "Six cups", "24.50 EUR", "unpaid"),
    ("5120", "globex/ben", "Desk lamp", "65.00 EUR", "shipped"),
    ("5121", "globex/ben", "Two bulbs", "9.90 EUR", "unpaid"),
]


def _query(statement: str, *values: str) -> list[dict[str, Any]]:
    with contextlib.closing(sqlite3.connect("shop.db", timeout=30)) as database, database:
        database.row_factory = sqlite3.Row
        database.executescript(SCHEMA)
        return [dict(row) for row in database.execute(statement, values)]


def back_up(path: str) -> None:
    _query("VACUUM INTO ?", path)


def add_order(number: str, customer: str, item: str, price: str, status: str) -> bool:
    """Returns False if the number is taken."""
    statement = "INSERT OR IGNORE INTO orders VALUES (?, ?, ?, ?, ?) RETURNING number"
    return bool(_query(statement, number, customer, item, price, status))


def orders_of(customer: str) -> dict[str, dict[str, Any]]:
    rows = _query("SELECT number, item, price, status FROM orders WHERE customer = ?", customer)
    return {row["number"]: row for row in rows}


def change_status(number: str, old: str, new: str) -> bool:
    """Returns False unless the order has the old status, so a repeat changes nothing."""
    statement = "UPDATE orders SET status = ? WHERE number = ? AND status = ? RETURNING number"
    return bool(_query(statement, new, number, old))


def customers() -> list[str]:
    return [row["customer"] for row in _query("SELECT DISTINCT customer FROM orders")]


def hash_password(password: str) -> str:
    """A fast hash suffices for random passwords. Those that people choose need a slow one."""
    return hashlib.sha256(password.encode(errors="replace")).hexdigest()


def new_password(person: str) -> str:
    password = secrets.token_urlsafe(16)
    _query("INSERT OR REPLACE INTO accounts VALUES (?, ?)", person, hash_password(password))
    return password


def password_hash_of(person: str) -> str:
    """Returns the empty string for a person without an account."""
    rows = _query("SELECT password_hash FROM accounts WHERE person = ?", person)
    return rows[0]["password_hash"] if rows else ""
