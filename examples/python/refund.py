import aether


def book(entry: str) -> None:  # stands in for a payment service
    with open("ledger.log", "a") as ledger:
        print(entry, file=ledger)


async def refund(call: aether.Call) -> str:
    await call.step("reserve", book, f"reserved {call.text}")
    reply = await call.ask(f"Refund {call.text}?", choices=["yes", "no"], key="refund")
    outcome = "refunded" if reply.text == "yes" else "released"
    await call.step("settle", book, f"{outcome} {call.text}")
    return f"I have {outcome} {call.text}."


if __name__ == "__main__":
    aether.run(refund)
