"""The companies and the budget of companies.toml, and the addresses of the agents."""

import os
import tomllib
from pathlib import Path

_FILE = tomllib.loads(Path("companies.toml").read_text(encoding="utf-8-sig"))
COMPANIES = _FILE["companies"]
BUDGET = _FILE["budget"]

WORKSPACE = "app"
ASSISTANT = f"tb::{WORKSPACE}::assistant"

# run.py sets these variables for the processes that it starts.
DEMO = os.environ.get("APP_MODE") == "demo"
GATEWAY_URL = os.environ.get("APP_GATEWAY_URL", "")


def tools_address(company: str) -> str:
    return f"ag::{WORKSPACE}::tools-{company}::1"


def company_of(person: str) -> str:
    company, _, name = person.partition("/")
    if company not in COMPANIES or not name:
        raise ValueError(f"{person!r} is not COMPANY/NAME with a company of companies.toml")
    return company


def secret(name: str) -> str:
    return Path("secrets", name).read_text().strip()
