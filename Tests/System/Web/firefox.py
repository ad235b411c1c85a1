"""usage: firefox.py PORT open URL
       firefox.py PORT run FUNCTION [ARGUMENT...]

Has the Firefox that listens at PORT go to an address, or call a function in its page; prints what that
gives. It speaks WebDriver BiDi (W3C), as Firefox does itself.
"""

import asyncio
import json
import sys

import websockets


async def main(port, verb, what, *arguments):
    async with websockets.connect(f"ws://127.0.0.1:{port}/session", max_size=None) as socket:
        async def ask(method, **params):
            await socket.send(json.dumps({"id": 1, "method": method, "params": params}))
            while (answer := json.loads(await socket.recv())).get("id") != 1:
                pass
            if answer["type"] == "error":
                sys.exit(f"{method}: {answer['message']}")
            return answer["result"]

        await ask("session.new", capabilities={})
        try:
            page = (await ask("browsingContext.getTree"))["contexts"][0]["context"]
            if verb == "open":
                await ask("browsingContext.navigate", context=page, url=what, wait="complete")
            else:
                answer = await ask(
                    "script.callFunction", functionDeclaration=what, target={"context": page}, awaitPromise=True,
                    arguments=[{"type": "string", "value": one} for one in arguments])
                if answer["type"] == "exception":
                    sys.exit(answer["exceptionDetails"]["text"])
                print(answer["result"].get("value", ""))
        finally:
            # Firefox allows one session, and keeps it after the connection has closed.
            await ask("session.end")


asyncio.run(main(*sys.argv[1:]))
