"""Helpers that know nothing of the gateway: argument checks, clocks, threads and forks."""
