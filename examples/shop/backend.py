"""Serves the page, signs people in, and gives each a short-lived token for the gateway."""

import hmac
import importlib
import time

import jwt
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles

import product
import settings
import store
from settings import DEMO, GATEWAY_URL

TOKEN_SECONDS = 15 * 60
SESSION_SECONDS = 7 * 24 * 3600
MAX_BODY = 4096


def gateway_token(person: str) -> str:
    now = int(time.time())
    claims = {"kind": "user", "user": person, "workspaces": [settings.WORKSPACE]}
    claims |= {"iss": "aether", "aud": "aether", "iat": now, "exp": now + TOKEN_SECONDS}
    return jwt.encode(claims, settings.secret("signing.hs256"), "HS256")


def password_version(person: str) -> str:
    """A cookie has this value, so a new password or the end of the demo makes it invalid."""
    return "demo" if DEMO else store.password_hash_of(person)[:16]


def signed_in_person(request: Request) -> str | None:
    """Replace this function and `sign_in` to use your own accounts."""
    try:
        cookie = jwt.decode(request.cookies.get("app", ""), settings.secret("cookies"), ["HS256"])
    except jwt.InvalidTokenError:
        return None
    return cookie["sub"] if cookie["version"] == password_version(cookie["sub"]) else None


def profile(person: str) -> dict[str, str | bool]:
    try:
        company = settings.COMPANIES[settings.company_of(person)]
    except ValueError:
        raise HTTPException(403, "This app does not serve your company.") from None
    return {"user": person, "company": company["name"], "isManager": person in company["managers"]}


def demo_people() -> list[str]:
    companies = settings.COMPANIES.values()
    return [name for each in companies for name in each.get("demo_users", []) + each["managers"]]


async def read_fields(request: Request, *names: str) -> list[str]:
    """Accepts only JSON, which a page of another site cannot post without permission."""
    if not request.headers.get("content-type", "").startswith("application/json"):
        raise HTTPException(415)
    if not 0 < int(request.headers.get("content-length", 0)) <= MAX_BODY:
        raise HTTPException(413)
    try:
        body = await request.json()
        return [str(body.get(name, "")).strip() for name in names]
    except (ValueError, AttributeError):
        raise HTTPException(400, "The body must be a JSON object.") from None


async def sign_in(request: Request) -> Response:
    person, password = await read_fields(request, "user", "password")
    matches = hmac.compare_digest(store.hash_password(password), store.password_hash_of(person))
    if not (person in demo_people() if DEMO else matches):
        raise HTTPException(401, "The user or the password is wrong. Both are case-sensitive.")
    expiry = int(time.time()) + SESSION_SECONDS
    claims = {"sub": person, "version": password_version(person), "exp": expiry}
    cookie = jwt.encode(claims, settings.secret("cookies"), "HS256")
    response = JSONResponse({})
    secure = GATEWAY_URL.startswith("https:")
    response.set_cookie("app", cookie, SESSION_SECONDS, httponly=True, secure=secure)
    return response


def sign_out(_: Request) -> Response:
    response = JSONResponse({})
    response.delete_cookie("app")
    return response


def session(request: Request) -> Response:
    if person := signed_in_person(request):
        access = {"url": GATEWAY_URL, "agent": settings.ASSISTANT, "token": gateway_token(person)}
        welcome = {"greeting": product.GREETING, "suggestions": product.SUGGESTIONS}
        body = {"account": profile(person) | access | welcome}
    else:
        body = {"demoPeople": [profile(name) for name in demo_people()]} if DEMO else {}
    return JSONResponse(body, headers={"Cache-Control": "no-store"})


app = Starlette(
    routes=[
        Route("/api/session", session),
        Route("/api/sign-in", sign_in, methods=["POST"]),
        Route("/api/sign-out", sign_out, methods=["POST"]),
        *(route for name in product.PAGES for route in importlib.import_module(name).routes),
        Mount("/", StaticFiles(directory="build", html=True, check_dir=False)),
    ]
)
app.state.signed_in_person = signed_in_person  # for the modules of product.PAGES
if DEMO:
    app.add_middleware(TrustedHostMiddleware, allowed_hosts=["127.0.0.1", "localhost"])
