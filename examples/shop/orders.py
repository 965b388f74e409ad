"""The shop's orders. As a program, it adds one."""

import argparse
import functools
import os
from typing import Any

import admin
import store

SCHEMA = """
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

_query = functools.partial(store.query, SCHEMA)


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


if __name__ == "__main__":
    os.umask(0o077)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("person", type=admin.person)
    for name in ("number", "item", "price"):
        parser.add_argument(name)
    parser.add_argument("--status", choices=["unpaid", "shipped"], default="shipped")
    args = parser.parse_args()
    if not add_order(args.number, args.person, args.item, args.price, args.status):
        parser.error(f"order {args.number} exists; all companies share one range of numbers")
