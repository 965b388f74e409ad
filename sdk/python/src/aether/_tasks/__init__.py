"""Tasks that a program creates, claims and follows by itself."""
