"""Prints a free loopback port of the host, and forwards its connections to a port of the node in the background.

Starts in the host's network namespace. The listening socket stays there when the process moves to the node's.
"""

import asyncio
import os
import socket
import sys

NODE_PORT = int(sys.argv[1])


async def copy(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    except ConnectionError:
        pass
    finally:
        writer.close()


async def forward(client_reader, client_writer):
    server_reader, server_writer = await asyncio.open_connection("127.0.0.1", NODE_PORT)
    await asyncio.gather(copy(client_reader, server_writer), copy(server_reader, client_writer))


async def serve(sock):
    server = await asyncio.start_server(forward, sock=sock, backlog=socket.SOMAXCONN)
    await server.serve_forever()


listener = socket.create_server(("127.0.0.1", 0))
listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
os.setns(os.open("/proc/1/ns/net", os.O_RDONLY))
print(listener.getsockname()[1], flush=True)
if os.fork() == 0:
    os.setsid()
    log = os.open("/state/log/forward-port", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644)
    for stream in sys.stdout, sys.stderr:
        os.dup2(log, stream.fileno())
    asyncio.run(serve(listener))
