"""Serving calls: takes assignments, and runs a handler for each turn."""
