"""The version of the distribution."""

__version__ = "0.6.0.dev0"
