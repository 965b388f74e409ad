"""What a handler does that outlasts its run: steps, children, waits and state."""
