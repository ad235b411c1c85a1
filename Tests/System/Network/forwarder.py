"""usage: forwarder.py HOST:PORT HOST:PORT

Forwards the TCP connections of the first address to the second, as each end of `ssh -L` does.
"""

import asyncio
import contextlib
import sys


async def copy(reader, writer):
    with contextlib.closing(writer), contextlib.suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()


async def forward(reader, writer):
    with contextlib.closing(writer), contextlib.suppress(OSError):
        far_reader, far_writer = await asyncio.open_connection(*sys.argv[2].split(":"))
        await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))


async def main():
    server = await asyncio.start_server(forward, *sys.argv[1].split(":"))
    print("listening", flush=True)
    await server.serve_forever()


asyncio.run(main())
