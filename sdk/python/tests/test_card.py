"""Agent cards."""

import json

import pytest

import aether


async def test_card_is_announced(world):
    skill = aether.Skill("balance", tags=["money"], examples=["What do I owe?"])
    card = aether.Card(name="Billing", skills=[skill], input_schema={"type": "string"}, public=True)
    await world.agent(card=card)
    listed = await world.command("agents", "list", "--workspace", world.name, "--output", "json")
    (agent,) = json.loads(listed)
    assert (agent["card"]["name"], agent["public"]) == ("Billing", True)
    assert agent["card"]["skills"][0]["examples"] == ["What do I owe?"]
    assert json.loads(agent["card"]["input_schema"]) == {"type": "string"}


@pytest.mark.parametrize(
    "card",
    [
        {"name": "Billing"},
        aether.Card(skills=["balance"]),
        aether.Card(input_modes="text/plain"),
        aether.Card(input_schema={"type": object()}),
        aether.Card(skills=[aether.Skill("twice"), aether.Skill("twice")]),
    ],
)
async def test_invalid_card_is_rejected(world, card):
    with pytest.raises(aether.InvalidArgument, match="card"):
        await world.agent(card=card)
