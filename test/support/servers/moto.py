"""Serves moto's SQS on a port of 127.0.0.1, one request at a time.

moto's own server lets requests race, so two deletes can bring a message back. Its long poll also misses that a FIFO group has
become free. So here a long poll is a series of short ones, between which other requests have their turn. A queue whose name
begins with `fifo-unpatched` keeps moto's own long poll, which is slow and keeps a processor busy.
"""
import io
import logging
import sys
import threading
import time

from moto.moto_server.werkzeug_app import create_backend_app
from moto.sqs.models import SQSBackend
from werkzeug.serving import make_server
from werkzeug.wrappers import Request

turn = threading.Condition()
sqs = create_backend_app("sqs")
receive_now = SQSBackend.receive_message


def receive(backend, queue, count, wait_seconds, *rest):
    if queue.startswith("fifo-unpatched") and wait_seconds:
        turn.release()
        try:
            return receive_now(backend, queue, count, wait_seconds, *rest)
        finally:
            turn.acquire()
    ends_at = time.monotonic() + wait_seconds
    while not (messages := receive_now(backend, queue, count, 0, *rest)) and time.monotonic() < ends_at:
        turn.wait(0.1)
    return messages


def serve(environ, start_response):
    # A request whose body is slow to come must not hold the turn.
    environ["wsgi.input"] = io.BytesIO(Request(environ).get_data())
    with turn:
        answer = list(sqs(environ, start_response))
        turn.notify_all()
    return answer


SQSBackend.receive_message = receive
logging.getLogger("werkzeug").setLevel(logging.ERROR)
server = make_server("127.0.0.1", int(sys.argv[1]), serve, threaded=True)
print("ready", flush=True)
server.serve_forever()
