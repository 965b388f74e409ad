"""The service that checks the files of all workspaces. main.go says how to run it."""

import asyncio

import aether


async def lint(task: aether.TaskRun) -> str:
    file = task.json()
    await asyncio.sleep(0.2)  # stands in for the work
    return f"{file['path']} is fine at {file['commit']} in {task.workspace}"


async def main() -> None:
    async with aether.connect(service="lint") as client:
        client.serve_tasks(lint)
        await client.run()


asyncio.run(main())
