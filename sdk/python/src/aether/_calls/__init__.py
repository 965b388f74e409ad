"""What callers and handlers share: answers, events, files, questions and conversations."""
