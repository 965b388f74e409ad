"""What this product is. The other files take their words and their parts from here."""

INSTRUCTIONS = """You help the customers of a shop with their orders. Be brief.
Look up an order before you refund it. Write a payment link as a Markdown link."""

# An empty chat shows these.
GREETING = "Ask about an order, a payment or a refund."
SUGGESTIONS = ["Show my orders", "Remind me in 1 minute to call the bank"]

# The functions of tools.py that run only after a manager's approval.
NEEDS_APPROVAL = ["refund"]

# Modules that run as agents, which users cannot call.
INTERNAL_AGENTS = ["shipping"]

# Modules whose `routes` the backend serves.
PAGES = ["payments"]
