"""The card with which an agent describes itself."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from .. import proto as pb
from .._base import checks as check
from ..errors import InvalidArgument

_MAX_TEXT = 64 << 10


@dataclass(frozen=True, slots=True)
class Skill:
    """One ability of an agent.

    Attributes:
        id: Unique within the card.
        name: The default is the id.
        examples: Example requests.
    """

    id: str
    name: str = ""
    description: str = ""
    tags: Sequence[str] = ()
    examples: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Card:
    """Describes an agent to its callers.

    An agent that connects with a card and serves calls can be called by A2A and MCP. The gateway
    keeps the card while the agent is offline.

    An agent that starts on demand has no card until it has run once, unless you register the card.

    Attributes:
        name: The default is the name of the implementation.
        input_modes: The media types that the agent accepts; the default is `text/plain`.
        output_modes: The media types that it produces; the default is `text/plain`.
        input_schema: A JSON Schema of the input. The gateway shows it and does not enforce it.
        max_attempts: The attempts of a call over HTTP; at most 100.
        public: The card can be read without a credential, if `http.public_cards` allows it.
    """

    name: str = ""
    description: str = ""
    version: str = ""
    skills: Sequence[Skill] = ()
    input_modes: Sequence[str] = ()
    output_modes: Sequence[str] = ()
    input_schema: Mapping[str, object] | None = None
    max_attempts: int = 0
    public: bool = False


def _encode_skill(skill: Skill) -> pb.AgentSkill:
    if not isinstance(skill, Skill):
        raise InvalidArgument("card.skills must contain aether.Skill objects")
    return pb.AgentSkill(
        id=check.text("skill.id", skill.id, _MAX_TEXT, required=True),
        name=check.text("skill.name", skill.name, _MAX_TEXT),
        description=check.text("skill.description", skill.description, _MAX_TEXT),
        tags=check.texts("skill.tags", skill.tags, _MAX_TEXT),
        examples=check.texts("skill.examples", skill.examples, _MAX_TEXT),
    )


def encode_card(card: Card | None) -> pb.AgentCard | None:
    """Checks a card and returns its wire form."""
    if card is None:
        return None
    if not isinstance(card, Card):
        raise InvalidArgument("card must be an aether.Card")
    try:
        schema = "" if card.input_schema is None else json.dumps(dict(card.input_schema))
    except (TypeError, ValueError) as error:
        raise InvalidArgument(f"card.input_schema is not JSON: {error}") from error
    return pb.AgentCard(
        name=check.text("card.name", card.name, _MAX_TEXT),
        description=check.text("card.description", card.description, _MAX_TEXT),
        version=check.text("card.version", card.version, _MAX_TEXT),
        skills=[_encode_skill(skill) for skill in card.skills],
        input_modes=check.texts("card.input_modes", card.input_modes, _MAX_TEXT),
        output_modes=check.texts("card.output_modes", card.output_modes, _MAX_TEXT),
        input_schema=schema,
        max_attempts=check.integer("card.max_attempts", card.max_attempts, 0, 100),
        public=card.public,
    )
