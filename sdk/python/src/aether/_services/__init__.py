"""The gateway's smaller services: keys, checkpoints, grants and HTTP calls."""
