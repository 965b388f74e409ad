"""The companies and the budget of shop.toml, and the addresses of the shop's agents."""

import tomllib
from pathlib import Path

_FILE = tomllib.loads(Path("shop.toml").read_text(encoding="utf-8-sig"))
COMPANIES = _FILE["companies"]
BUDGET = _FILE["budget"]

WORKSPACE = "shop"
ASSISTANT = f"tb::{WORKSPACE}::assistant"
SHIPPING = f"tb::{WORKSPACE}::shipping"


def tools_address(company: str) -> str:
    return f"ag::{WORKSPACE}::tools-{company}::1"


def company_of(person: str) -> str:
    company, _, name = person.partition("/")
    if company not in COMPANIES or not name:
        raise ValueError(f"{person!r} is not COMPANY/NAME with a company of shop.toml")
    return company


def secret(name: str) -> str:
    return Path("secrets", name).read_text().strip()
