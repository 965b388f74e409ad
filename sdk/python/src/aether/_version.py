"""The version of the distribution."""

__version__ = "0.7.0.dev0"
