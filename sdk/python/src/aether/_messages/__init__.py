"""Sending, receiving and acknowledging messages."""
