name: Newest frameworks

# The adapters use private names of their frameworks, so a release of one can break them.
on:
  schedule:
    - cron: "43 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  python:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: >-
          "$(scripts/python.sh install)" -m pip install --upgrade
          langgraph langchain langchain-openai langchain-anthropic deepagents 'pydantic-ai-slim[openai,anthropic]' openai-agents
      - run: >-
          scripts/python.sh test tests/stories tests/test_langgraph.py tests/test_pydantic_ai.py
          tests/test_openai_agents.py tests/test_openai_options.py

  typescript:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npm pkg delete overrides
      - run: npm install --ignore-scripts --save-dev --workspace web/sdk ai@latest @ai-sdk/anthropic@latest @ai-sdk/openai@latest
      - run: npm test --workspace web/sdk
